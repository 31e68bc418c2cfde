fact-space = Zeigen, was die Platten von { $machines } füllt
space-no-folder = Einen Ordner { $folder } gibt es auf keiner lokalen Platte.
space-summary =
    { $mount } auf { $machine } ist zu { $percent } % voll, { $free } sind frei{ $inodes ->
        [1] , aber es gibt keine Inodes mehr
       *[0] {""}
    }{ $count ->
        [0] {""}
       *[other] ; am größten in { $folder }: { $names }
    }.

fact-file = { $path } auf { $machines } lesen
file-summary =
    { $kind ->
        [text] { $path } auf { $machine } ist ein Text von { $size }.
        [foreign] { $path } auf { $machine } ist ein Text von { $size }. Er ist nicht in UTF-8, darum erscheinen manche Zeichen als �.
        [folder] { $path } auf { $machine } ist ein Ordner.
        [binary] { $path } auf { $machine } ist eine Binärdatei von { $size } und wird nicht gezeigt.
        [missing] { $path } gibt es auf { $machine } nicht.
        [private] { $path } auf { $machine } ist privat und wird nicht gezeigt.
        [unreadable] { $path } auf { $machine } lässt sich nicht lesen.
       *[other] { $path } auf { $machine } ist ein Gerät, ein FIFO oder ein Socket und wird nicht geöffnet.
    }
