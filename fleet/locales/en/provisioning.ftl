## Adding and removing machines

operation-add-machine = Add { $name }
operation-remove-machine = Retire { $machine }
member-added = { $name } is added. To let that computer join, type `./muster machine token { $name }` in a terminal here, and run the line that it shows on { $name }, as root.
member-removed = { $machine } is removed. Its disk is as it was.
member-remove-plan = { $machine } ({ $address }) { $way ->
        [drained] leaves the cluster
        [undrained] leaves the cluster without a drain
       *[outside] will be retired
    }: its token stops working, Muster no longer configures it, and its name is free again. What is on its disk stays.
member-remove-repository = Muster stops using its backup repository. Backups then go only to { $other }, so add a second copy afterwards (Settings → Backup, or muster backup setup --second), and save the new recovery kit.
member-remove-only-repository = It has the only backup repository, so backups fail once it is off. To keep the earlier ones, first add a second copy (Settings → Backup, or muster backup setup --second), which then takes its place.
member-no-address = without an address

## New PCs

pcs-waiting =
    { $count ->
        [one] { $count } new PC waits already:
       *[other] { $count } new PCs wait already:
    }
    { $pcs }
    
    Say “which disks does { $first } have”, or “install Debian on { $first }”. To approve several together, open “New PCs” on the page. I ask before I erase anything.
pcs-how-to-join =
    There are two ways:
    - The PC is empty, or may be erased: connect it by cable and start it from Muster's stick (“Add a PC” on the page) or from the network. It appears here, and I ask you before I install anything.
    - It runs Debian already: say “add a machine called lab-7”.
pcs-none-waiting = No PC is waiting. One appears here once it has started from Muster's stick or from the network.
inspection-plan = The next boot of { $machine } ({ $pc }) from the network, within { $minutes } minutes, reports its processor, memory and disks. Nothing is written to any disk.
install-plan = Install Debian on { $machine } ({ $pc }).
install-plan-renamed = Install Debian on { $machine } ({ $pc }), named { $name } from then on.
install-in-use = IT IS IN USE: { $machine } is { $state }, and what it does now ends.
install-disk =
    Disk: { $disk }
    EVERYTHING ON THIS DISK IS LOST.
install-disk-unseen = { $selector }; no inspection has seen its disks
install-disk-kept = Not touched: { $disk }
install-begins = It begins at its next boot from the stick or the network, within { $minutes } minutes.
