given-name-invalid =
    “{ $name }” is not a valid { $of ->
        [file] file
        [key] key
       *[snapshot] snapshot
    } name.
given-name-invalid-remedy =
    { $fault ->
        [empty] Type a name.
        [hidden] Leave out line breaks and invisible characters.
        [reserved] Leave out these characters: { $signs }
        [start] Do not begin it with a dot or a hyphen.
       *[long] Choose a shorter one.
    }
key-name-of-room = A key's name cannot end in @room, because the rooms' own keys do.
