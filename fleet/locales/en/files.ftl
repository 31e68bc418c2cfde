fact-space = Show what fills the disks of { $machines }
space-no-folder = There is no folder { $folder } on a local disk.
space-summary =
    { $mount } on { $machine } is { $percent } % full with { $free } free{ $inodes ->
        [1] , but has run out of inodes
       *[0] {""}
    }{ $count ->
        [0] {""}
       *[other] ; the largest in { $folder }: { $names }
    }.

fact-file = Read { $path } on { $machines }
file-summary =
    { $kind ->
        [text] { $path } on { $machine } is a text of { $size }.
        [foreign] { $path } on { $machine } is a text of { $size }. It is not in UTF-8, so some characters appear as �.
        [folder] { $path } on { $machine } is a folder.
        [binary] { $path } on { $machine } is a binary file of { $size }, so it is not shown.
        [missing] There is no { $path } on { $machine }.
        [private] { $path } on { $machine } is private, so it is not shown.
        [unreadable] { $path } on { $machine } cannot be read.
       *[other] { $path } on { $machine } is a device, FIFO or socket, so it is not opened.
    }
