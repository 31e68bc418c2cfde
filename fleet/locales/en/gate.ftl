## An application that is closed to the household

operation-publish-job = Open the application “{ $name }” to the household
gate-audit = Enter the closed application “{ $job }”
gate-closed = Closed to the household
gate-closed-ports = Its name admits only you, and a firewall rule keeps other computers from its ports.
gate-closed-name = Its file binds the page to loopback, so its name admits only you.
gate-own-network = Meanwhile a private network replaces that of { $services }. It has no devices, no other applications, and no other service at localhost.
gate-enter = To set it up: its link on Muster's page, or muster job open { $job }
gate-enter-port = To set it up: muster job open { $job } --port NUMBER
gate-publish = To open it to the household: the button on its page, or muster job publish { $job }
gate-fact = Closed to the household: muster job open { $job } lets you in, and muster job publish { $job } everybody.
gate-will-open = { $job } restarts, and then everybody on your network can reach it.
gate-will-open-ports = { $job } restarts, and then everybody on your network can reach its ports. Its file binds the page to loopback, so its name still admits only you. To open that too, publish it once more.
gate-will-open-owner = Make your account in it first, and change any example password. Otherwise its next visitor can take it over.
result-application-is-open = { $machine } is already open to the household.
result-application-ports-opened = { $machine } is healthy, and its ports are open to the household. Its page is still only for you.
result-application-opened = { $machine } is healthy, and open to the household.
