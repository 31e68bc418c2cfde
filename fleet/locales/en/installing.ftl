## A PC's way to ready: what happens, and what the owner must do

stage-none = No installation is planned for { $machine }
stage-none-detail = It starts from its own disk.
stage-unseen = { $machine } has not reported its disks yet
stage-unseen-detail = Start it from Muster's stick: it then shows its disks here and waits. Or inspect it at its next start from the network. Neither changes anything on it.
stage-inspect-restart = Switch { $machine } on, or restart it
stage-inspect-restart-detail = Start it from the stick or the network within { $minutes } min. It then reports its hardware and changes nothing.
stage-inspecting = { $machine } is reporting its hardware
stage-inspecting-detail = There is nothing to do. Its disks stay as they are.
stage-waiting = { $machine } is waiting for your approval
stage-waiting-detail = Choose the disk to erase, and approve. Leave the PC on: it then installs without a restart.
stage-away = { $machine } needs your approval
stage-away-detail = Choose the disk to erase, and approve. Then start the PC from the stick or the network.
stage-starting = { $machine } starts installing in a few seconds
stage-starting-detail = There is nothing to do: leave it on. It erases { $disk ->
        [none] its smallest disk
       *[other] the disk { $disk }
    } and installs Debian.
stage-restart = Switch { $machine } on, or restart it
stage-restart-detail = Start it from the stick or the network within { $minutes } min. It then erases { $disk ->
        [none] its smallest disk
       *[other] the disk { $disk }
    } and installs Debian.
stage-expired = The approval for { $machine } has expired
stage-expired-detail = The PC did not start in time, and nothing was erased. Approve it again{ $waiting ->
        [yes] {""}
       *[no] , then start it from the stick or the network
    }.
stage-withdrawn = The approval for { $machine } was withdrawn
stage-withdrawn-detail = It starts from its own disk. To install it, approve it again.
stage-installing = { $phase ->
       *[loading] { $machine } is loading the installer
        [started] { $machine } is looking for the approved disk
        [disk-chosen] { $machine } is erasing and partitioning its disk
        [partitioned] { $machine } is installing Debian's base system
        [base-installed] { $machine } is installing the remaining packages
    }
stage-installing-detail = There is nothing to do. Leave it on and connected: it restarts by itself when it is done.
stage-silent = { $machine } has been silent for { $silence } min while installing
stage-silent-detail = Check its screen, its power and its network cable. If it is stuck, approve it again and restart it from the stick or the network.
stage-install-failed = The installation of { $machine } failed
stage-install-failed-detail = { $reason ->
        [none] Its log has the cause.
       *[other] The cause: { $reason }.
    } Fix that and approve it again{ $waiting ->
        [yes] {""}
       *[no] , then restart it from the stick or the network
    }.
stage-first-start = { $machine } is starting its new system
stage-first-start-detail = Debian is installed. There is nothing to do, and the stick may stay in.
stage-not-back = { $machine } was installed { $silence } min ago and has not reported back
stage-not-back-detail = Check its screen and its network cable. If it does not start Debian, restart it and choose its disk in the boot menu.
stage-configuring = Muster is configuring { $machine }
stage-configuring-detail = Debian is running, and gets its packages and settings. There is nothing to do: leave it on.
stage-setup-failed = Muster could not configure { $machine }
stage-setup-failed-detail = { $reason ->
        [none] Its last run has the cause.
       *[other] The cause: { $reason }.
    } Fix that and configure it again. It needs no new installation.
stage-ready = { $machine } is ready
stage-ready-detail = It is installed and configured. If the stick is still in, you can take it out.

## Approving several PCs

installs-changed = The disks of { $machine } have changed since they were shown. Nothing was approved.
installs-changed-remedy = Look at its disks again, and approve it anew.
installs-not-new = { $machine } is not a new PC that awaits an approval. Nothing was approved.
installs-not-new-remedy = See where it stands: muster machine show { $machine }
installs-not-offered = { $machine } cannot be installed on { $disk }. Nothing was approved.
installs-not-offered-remedy = See its disks: muster machine disks { $machine }
installs-twice = { $name } is named twice. Nothing was approved.
installs-twice-remedy = Name each PC once, and give each a name of its own.
installs-too-many = { $count } PCs do not fit into one confirmation. Nothing was approved.
installs-too-many-remedy = Approve fewer at a time.
operation-approve-installs = { $count ->
        [one] Erase a disk of { $machines } and install Debian on it
       *[other] Erase a disk of each of { $count } PCs and install Debian on them
    }
installs-lost = { $count ->
        [one] EVERYTHING ON THIS DISK IS LOST.
       *[other] EVERYTHING ON THESE { $count } DISKS IS LOST.
    }
installs-pc = { $machine } ({ $pc })
installs-pc-renamed = { $machine } ({ $pc }), named { $name } from then on
installs-erased = Erased: { $disk }
install-begins-now = It is waiting, so it begins at once.
pc-part-failing = WARNING: it expects to fail soon (SMART)

## Signs of trouble in a PC's firmware. Its screen shows the first three: ASCII only.

firmware-hides-nvme = Intel RST hides an NVMe disk of this PC. To use it, choose AHCI as the SATA mode in the firmware setup. A Windows that you keep may then fail to start.
firmware-raid = Its disk controller ({ $id }) is in RAID mode, which can hide disks. Choose AHCI in the firmware setup, or create a volume in a RAID card's own setup.
firmware-clock = Its clock was wrong by { $days } days, so its CMOS battery may be empty. Replace it (often a CR2032), or a power cut can reset the firmware's settings and leave the PC off.
firmware-boot-menu = Its firmware's boot menu could not be changed; the installer's log says why. If Debian does not start by itself, add EFI/debian/shimx64.efi as a boot entry in the firmware setup, or leave Muster's stick in, first in the boot order.

## Kernel options

operation-set-kernel-options = Change the kernel options of { $machine }
kernel-options-plan = So far: { $old }. From now on: { $new }. They apply to its network boots and installations, and to its installed system after the next playbook run and a reboot. If a wrong one stops it from starting, you need a keyboard there.
kernel-option-invalid = “{ $option }” cannot be used as a kernel option.
kernel-option-invalid-remedy = Give up to { $most } options such as nomodeset or pcie_aspm=off, each of up to { $longest } characters, without quotes or spaces.
kernel-options-not-ours = Muster did not install { $machine }, so it leaves its boot loader alone.
kernel-options-not-ours-remedy = Edit /etc/default/grub there, and run update-grub.
