## Home Assistant's answers

house-no-door = That could open a door or gate, so only the owner can ask for it, and only in writing.
house-no-automation = I cannot tell whether that automation opens a door, so only the owner can start it, and only in writing.
house-not-understood = Home Assistant did not understand that. Name the device or its room, as in “turn on the kitchen lights”.
house-not-connected = I cannot switch lights until Home Assistant is connected. The owner can connect it under Settings → Connections.
house-not-later = I can switch devices only at once. For later, make an automation in Home Assistant.
house-no-undo = I cannot undo what Home Assistant has done. Ask for the opposite, as in “turn on the kitchen lights”.
house-unknown = Home Assistant did not answer in time, so I do not know whether it has done that.
house-taken = Home Assistant has taken that
house-failed = No reaction from: { $names }.

## The connection

house-unreachable = Home Assistant does not answer at { $url }.
house-unreachable-remedy = Nothing was changed. Check that it is running.
house-no-api = The server at { $url } does not answer like Home Assistant.
house-no-api-remedy = Check the address and its port, which is usually 8123.
house-no-tls = The server at { $url } has no certificate that this computer trusts.
house-no-tls-remedy = Give Home Assistant's address with http, such as http://192.168.1.20:8123.
house-wrong-token = Home Assistant has refused the token.
house-wrong-token-remedy = Create a long-lived access token in your profile there, under Security, and connect again.
house-refused = Home Assistant has refused the command { $command }.
house-refused-remedy = Update Home Assistant, and check that its Assist is set up.
house-bad-address = That is no address.
house-bad-address-remedy = Give the one of Home Assistant's page, such as http://homeassistant.local:8123.
house-outside = That address may be outside the house, and it would get sentences that Muster does not know.
house-outside-remedy = Give Home Assistant's address in your own network, such as http://192.168.1.20:8123.
house-bad-token = That is no token.
house-bad-token-remedy = Create a long-lived access token in your profile in Home Assistant, under Security.
house-disconnected = Home Assistant is no longer connected.
house-problem = { $error }
house-connect = Connect Home Assistant at { $url }
house-disconnect = Disconnect Home Assistant

## Words. A word of a device may have an ending, and an asterisk marks the end of a compound.

talk-words-lights = light, lighting, *lamp, brightness, brighter, darker, dimmer
talk-words-doors = door, backdoor, frontdoor, gate, garage
talk-words-locks = lock, unlock, latch, strike, buzzer, opener, barrier, entrance, intercom
talk-words-plugs = plug, socket, outlet, fan, kettle, coffee, pump
talk-words-devices = heating, heater, thermostat, radiator, air conditioning, aircon, boiler, humidity, blind, curtain, shutter, shade, awning, tv, television, music, radio, vacuum, weather, scene
talk-words-climate = temperature, degree, warm, cold, cooler, heat, fan
house-names = the weather
house-how-to = how do i, how do we, how can i, how can we
house-openers = please, now, and, then, ok, okay, just, can you, could you, would you, will you
house-verbs = turn, switch, shut, power, dim, brighten, set, make, open, close, lock, unlock, raise, lower, start, stop, pause, activate, deactivate
house-fillers = again, back
house-endings = on, off
