page-checklist_title = Im Firmware-Setup des PCs (oft F2 oder Entf), damit er unbeaufsichtigt läuft:
page-checklist_power = Stelle „Restore on AC power loss“ auf „Power on“.
page-checklist_keyboard = Stelle „Halt on“ auf „No errors“, damit er ohne Tastatur startet.
page-checklist_disks = Stelle den SATA-Modus auf AHCI, nicht auf RAID oder RST.
page-checklist_wake = Schalte Wake-on-LAN ein und ErP oder „Deep sleep“ aus.
page-checklist_test = Speichere und zieh einmal den Stecker. Mit Strom muss er von selbst wieder starten.
