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
page-via_api = { $name }, through the API
page-via_prefect = { $name }, in Prefect
page-progress_more = { $count } more
page-progress_failed = { $count } failed
page-tab_audit = Audit log
page-audit_empty = Nothing has been changed yet.
page-audit_outcome = Outcome
page-audit_approved-by = approved by { $name }
page-status_started = Started
page-status_refused = Refused
