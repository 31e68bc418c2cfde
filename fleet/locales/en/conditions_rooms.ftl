condition-room-deaf = The room { $subject } cannot hear: { $state ->
        [off] its PC does not answer
        [stopped] the fault is in Muster, not in its microphone
       *[deaf] its microphone does not work
    }
condition-room-deaf-consequence = the room { $subject } cannot hear
condition-room-deaf-remedy = { $state ->
        [off] Check the PC's power and network.
        [stopped] See the reason: muster room list
       *[deaf] Check its plug and mute button, then: muster room test { $subject }
    }
condition-room-silent = The room { $subject } cannot speak or ring: its speaker does not work
condition-room-silent-remedy = Check its plug, then: muster room test { $subject }
condition-room-without-machine = The PC of the room { $subject } is retired
condition-room-without-machine-remedy = Name another one: muster room add { $subject } --on MACHINE. Or: muster room remove { $subject }
remedy-rooms = Rooms
