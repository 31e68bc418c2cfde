host-program-lacking =
    { $how ->
        [download] Muster's own computer does not have { $programs } yet. Muster downloads it when it is needed.
        [install] Muster first installs { $programs } on its own computer.
       *[owner] This needs { $programs } on Muster's own computer, and Muster cannot install software there. First run this there, as root: apt-get install { $packages }
    }
