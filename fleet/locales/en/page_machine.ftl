### A machine's page.

page-tab_services = Services
page-tab_journal = Journal
page-tab_updates = Updates
page-tab_processes = Processes
page-tab_ports = Ports
page-tab_users = Users
page-tab_command = Command
page-tab_look-up = Look up
page-fact_search = Search
page-fact_cut = There is more than is shown here.
page-fact_off = The machine is not running
page-fact_failed = This could not be read
page-fact_denied = Your policy does not allow this
page-fact_asks = Your policy wants an approval each time this is read.
page-fact_look = Look
page-fact_row = Details and actions for { $name }
page-command_run = Run
page-command_help = A command that only reads runs at once; any other asks first. For pipes and variables, write sh -c '…'.
page-command_exit = Exit code { $code }
page-command_silent = It printed nothing.
page-groups = Groups
page-group-leave = Remove from the group { $group }
page-group-join = Add to a group
page-action_remove-user-key = Remove a user's SSH key
page-command_down = { $machine } is off or offline. Wake it first.
page-fact_example = e.g. { $example }
