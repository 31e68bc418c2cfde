### Adding, testing and changing rooms.

operation-add-room = Listen and speak in the room { $room }
operation-test-room = Test the sound in the room { $room }
operation-set-room = Change what the room { $room } may do
operation-mute-room = Mute the room { $room }
operation-unmute-room = Listen in the room { $room } again
operation-remove-room = Remove the room { $room }

room-will-add = { $machine ->
        [none] Unmutes this computer's microphone and speaker, and tries them.
       *[other] Installs alsa-utils on { $machine }, unmutes its microphone and speaker, and tries them. { $machine } is no longer put to sleep.
    } Muster then listens there all the time, but stores and transcribes nothing before the wake word, except to hear “stop” while a timer or reminder rings.
room-will-firmware = If its sound card lacks Intel's firmware, that is installed too.
room-will-take-sound = If somebody uses a desktop there, the room takes its sound: videos and calls cannot use these cards until you mute the room { $room }.
room-will-test = Plays three tones, and then measures the microphone for 3 seconds.
room-will-mute = The microphone is switched off.
room-will-unmute = The microphone listens for the wake word.
room-will-remove = Muster no longer listens or speaks there.
room-will-may-approve = { $value ->
        [on] Anybody who can be heard there may approve changes, also a guest or a television. They can also have logs and Muster's memory read aloud.
       *[off] Changes cannot be approved there.
    }
room-will-camera = { $value ->
        [on] “What do you see?” takes one picture, with a sound. This needs the program fswebcam, which Muster installs on machines of the fleet.
       *[off] The camera is not used.
    }
room-will-announce-urgent = { $value ->
        [on] Urgent problems are announced, except in the quiet hours.
       *[off] Problems are not announced.
    }
room-will-outside = { $value ->
        [on] Speech, questions and pictures may go to servers outside the house.
       *[off] Speech, questions and pictures stay in the house.
    }
room-will-quiet-hours = { $value ->
        [off] There are no quiet hours.
       *[other] The quiet hours are { $value }.
    }
room-will-language = Its language is { $value }.
room-disturbed = { $fate ->
        [retired] The room { $room } needs another PC in place of { $machine }.
        [stripped] The room { $room } cannot hear or speak without alsa-utils.
        [wiped] The room { $room } cannot hear or ring until { $machine } is installed. Test it afterwards.
       *[other] The room { $room } cannot hear or ring while { $machine } is down.
    }

room-unknown = There is no room { $room }. Rooms: { $names }
room-unknown-remedy = To add it: muster room add { $room } --on MACHINE
room-machine-taken = That PC already serves the room { $room }.
room-machine-taken-remedy = Choose another PC, or first: muster room remove { $room }
room-machine-retired = The PC of the room { $room } is retired.
room-machine-retired-remedy = Name another one: muster room add { $room } --on MACHINE
room-host-unenrolled = A control node reaches its own sound cards only as one of its machines, and this one is not among them.
room-host-unenrolled-remedy = Run `muster machine add NAME`, and then the command that it prints, on this computer. Then: muster room add { $room } --on NAME
room-firmware = { $machine ->
        [none] This computer's sound card needs the package { $package }.
       *[other] The sound card of { $machine } needs the package { $package }. It is now installed, and takes effect at the next start.
    }
room-firmware-remedy = { $machine ->
        [none] Install it, restart the computer, and add the room again.
       *[other] Restart { $machine }, and add the room again.
    } If you have done that, Linux cannot drive this card: plug in a USB speakerphone.
room-nothing-given = No change was given for the room { $room }.
room-nothing-given-remedy = For example: muster room set { $room } --camera on
room-fault = The { $part ->
        [Capture] microphone
        [Playback] speaker
       *[Camera] camera
    } { $fault ->
        [busy] is in use by another program
        [denied] may not be used by Muster's account
        [missing] was not found
        [uninstalled] needs a program that is not installed
       *[other] does not work
    } ({ $said }).
room-fault-remedy = { $fault ->
        [busy] End that program, or log out of the PC's desktop.
        [denied] Add the account to the groups audio and video.
        [uninstalled] Install alsa-utils, and for a camera fswebcam.
       *[other] Check that it is plugged in. A screen's HDMI sound is never chosen by itself. After a change of sound cards, add the room again.
    }
room-camera-unasked = I take a picture only when somebody in the room asks: “What do you see?”
room-camera-off = I may not use the camera in this room.
room-camera-off-remedy = The owner can allow it on the page, under Rooms.

result-room-added = The room { $machine } is set up. Its wake word is “{ $detail }”.
result-room-tested = The room { $machine } was tested.
result-room-changed = The room { $machine } was changed.
result-room-muted = The room { $machine } is muted.
result-room-unmuted = The room { $machine } is no longer muted.
result-room-removed = The room { $machine } is removed.
result-note-room-unmuted = Turned up: { $detail }.
result-note-room-played = Three tones were played on the speaker “{ $detail }”; if you heard none, check its plug and volume.
result-note-room-is-muted = The room is muted, so its microphone was not tried.
result-note-room-level = Peak level of the microphone { $detail }.
result-note-room-level-good = It hears.
result-note-room-level-low = That is very quiet. If somebody was speaking, move it closer or turn it up.
result-note-room-level-high = That is distorted: turn it down.
result-note-room-level-none = That is pure silence, so it cannot hear you: check its plug and its own mute button.
result-note-room-desktop = A desktop is running there, and loses these cards while the room listens. To give them back: muster room mute { $detail }
result-note-room-other-capture = Other microphones: { $detail }.
result-note-room-other-playback = Other speakers: { $detail }.

room-none = There are no rooms yet. Say, for example: add the room kitchen on pc-2
room-state = { $state ->
        [listening] Listens for the wake word
        [muted] Microphone off
        [starting] Connecting
        [deaf] Cannot hear: the microphone does not work
        [silent] Does not listen, because the speaker does not work
        [off] Cannot hear: its PC does not answer
        [retired] Needs another PC
       *[stopped] Cannot hear: the fault is in Muster, not in the microphone
    }
