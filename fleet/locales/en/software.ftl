fact-package = Check whether { $package } is installed on { $machines }
package-summary =
    { $state ->
        [installed] { $package } { $version } is installed on { $machine }.
        [held] { $package } { $version } is installed on { $machine }, and held at this version.
        [not-installed] { $package } is not installed on { $machine }.
        [config-files] { $package } is not installed on { $machine }; only its configuration is left.
       *[other] The installation of { $package } on { $machine } is unfinished ({ $state }).
    }

fact-updates = Show the pending updates of { $machines }
updates-no-lists = { $machine } has no package lists, so its updates are unknown.
updates-summary =
    { $count ->
        [0] { $machine } is up to date
        [one] { $count } package of { $machine } can be updated: { $names }
       *[other] { $count } packages of { $machine } can be updated: { $names }
    }{ $security ->
        [0] {""}
        [one] ; one is a security update
       *[other] ; { $security } are security updates
    }{ $held ->
        [0] {""}
        [one] ; one is held back
       *[other] ; { $held } are held back
    }{ $days ->
        [0] {""}
        [1] {""}
       *[other] {" "}(by package lists that are { $days } days old)
    }.
