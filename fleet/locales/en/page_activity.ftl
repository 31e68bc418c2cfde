# What buttons have started, and who asked.

page-started-here = Started from this page
page-hide = Hide
page-owner = Owner
page-via_page = { $name }, on the page
page-via_chat = { $name }, in the chat
page-via_voice = { $name }, by voice
page-via_cli = { $name }, on the command line
page-via_mcp = { $name }, through MCP
page-status_operation-started = Started
page-status_operation-finished = Finished
