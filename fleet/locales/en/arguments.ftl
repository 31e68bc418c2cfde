## Arguments of a call that its title leaves out

argument-on = With the option “{ $label }”.
argument-label-machine = Machines
argument-label-limit = Machines
argument-label-tags = Only the tasks tagged
argument-label-name = Name
argument-label-command = Command
argument-label-seconds = Timeout in seconds
argument-label-count = Number
argument-label-disk = Disk
argument-label-when = Time
argument-label-key = Key
argument-label-group = Group
argument-label-model = Model
argument-label-check = Only check
argument-label-force = Force
argument-label-reboot = Reboot if needed
argument-label-as_copy = As a second copy
