## The firmware checklist. A PC's screen shows it too: ASCII only, and 77 characters a line.

page-checklist_title = In the PC's firmware setup (often F2 or Del), so that it runs unattended:
page-checklist_power = Set "Restore on AC power loss" to "Power on".
page-checklist_keyboard = Set "Halt on" to "No errors", so that it starts without a keyboard.
page-checklist_disks = Set the SATA mode to AHCI, not RAID or RST.
page-checklist_wake = Switch Wake-on-LAN on, and ErP or "Deep sleep" off.
page-checklist_test = Save, then pull the plug once. With power back, it must start by itself.
