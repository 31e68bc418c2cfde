## Home Assistant's answers

house-not-ticked = Only the owner can switch { $names }, and only in writing. The owner can allow more devices under Settings → Connections.
house-no-automation = Only the owner can start that automation, and only in writing. The owner can allow it under Settings → Connections.
house-owners-sentence = I cannot tell what that sentence does in Home Assistant, so only the owner can use it, and only in writing.
house-no-device = Home Assistant has no such device there, so nothing was changed.
house-not-understood = Home Assistant did not understand all of that, so nothing was changed. Give one order for right now, as in “turn on the kitchen lights”. A time, a condition or an exception needs an automation there.
house-ask = Home Assistant would do that right now, and take { $words } word for word. Go ahead?
house-quoted = “{ $words }”
house-left = All right, nothing was changed.
house-not-connected = I cannot switch lights until Home Assistant is connected. The owner can connect it under Settings → Connections.
house-no-undo = I cannot undo what Home Assistant has done. Ask for the opposite, as in “turn on the kitchen lights”.
house-unknown = Home Assistant gave no usable answer, so I do not know whether it has done that.
house-taken = Home Assistant has taken that
house-failed = No reaction from: { $names }.

## The connection

house-unreachable = Home Assistant does not answer at { $url }.
house-unreachable-remedy = Nothing was changed. Check that it is running.
house-unknown-host = This computer cannot find the host of { $url }.
house-unknown-host-remedy = Nothing was changed. Check its spelling, or connect Home Assistant by its IP address.
house-no-api = The server at { $url } does not answer like Home Assistant.
house-no-api-remedy = Check the address and its port, which is usually 80 or 8123.
house-no-tls = The server at { $url } has no certificate that this computer trusts.
house-no-tls-remedy = Give the name that its certificate is for, or its address without https, such as 192.168.1.20.
house-wrong-token = Home Assistant has refused the token.
house-wrong-token-remedy = Create a long-lived access token in your profile there, under Security, and connect again.
house-refused = Home Assistant has refused the command { $command }.
house-refused-remedy = Update Home Assistant, and check that its Assist is set up.
house-bad-address = That is no address.
house-bad-address-remedy = Give the one of Home Assistant's page, such as homeassistant.local.
house-outside = That address leads outside the house, and it would get sentences that Muster does not know.
house-outside-remedy = Give Home Assistant's address in your own network, such as 192.168.1.20.
house-bad-token = That is no token.
house-bad-token-remedy = Create a long-lived access token in your profile in Home Assistant, under Security.
house-disconnected = No Home Assistant is connected.
house-no-choice = “{ $name }” is not among the devices that need a tick.
house-no-choice-remedy = `muster house status` lists them. Lights, media and readings need none, and a scene needs the ticks of its devices.
house-same-name = Several devices are called “{ $name }”.
house-same-name-remedy = Give one of their ids: { $ids }
house-problem = { $error }
house-connect = Connect Home Assistant at { $url }
house-disconnect = Disconnect Home Assistant
house-tick = Devices for the household. Allow: { $allow }. Deny: { $deny }

## Words. A word of a device may have an ending, and an asterisk marks the end of a compound.

talk-words-lights = light, lighting, *lamp, brightness, brighter, darker, dimmer
talk-words-doors = door, backdoor, frontdoor, gate, garage, window
talk-words-devices = heating, heater, thermostat, radiator, air conditioning, aircon, boiler, humidity, blind, curtain, shutter, shade, awning, tv, television, music, radio, vacuum, weather, scene
talk-words-climate = temperature, degree, warm, cold, cooler, heat, fan
house-names = the weather
house-how-to = how do i, how do we, how can i, how can we
house-openers = please, now, and, then, ok, okay, just, can you, could you, would you, will you
house-verbs = turn, switch, shut, power, dim, brighten, set, make, open, close, lock, unlock, raise, lower, start, stop, play, pause, activate, deactivate
house-fillers = again, back
house-endings = on, off
