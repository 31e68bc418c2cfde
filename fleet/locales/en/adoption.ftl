# Differences between Muster's records and the cluster.

adoption-unknown-machine = The volume { $name } is not backed up, because Muster does not know { $machine } as a member. Add the machine with `muster machine add`, then run: muster cluster repair
adoption-unsafe-volume = { $machine } offers the volume { $name } in { $path }. Muster does not adopt this name or folder, so it is not backed up. If it is yours, add it to nomad_host_volumes in the inventory, then run: muster cluster create
adoption-two-copies = { $machine } offers a copy of the volume { $name } in { $path }, which is not backed up: another machine may have the current data. Compare them. To use the newest backup on { $machine }, run `muster volume restore { $name } --to { $machine }`. Otherwise rename that folder, then run: muster cluster create
adoption-moved-away = The volume { $name } has moved away from { $machine }, and no running member offers it. Switch its machine on, then run `muster cluster repair`. If that machine is lost: muster volume restore { $name } --to MACHINE
adoption-volume-gone = { $machine } no longer offers the volume { $name }. If you removed it, repeat that: `muster volume remove { $name } --on { $machine }`. Otherwise: muster volume restore { $name }
adoption-application-gone = { $machine } no longer has the application { $name }. If you deleted it, repeat that: `muster job remove { $name } --delete-data`. Otherwise: muster volume restore { $name }
adoption-no-record = Muster knows the volume of the application { $name }, but not its Compose file. Its secrets are in { $path }/release.json on { $machine }. Deploy it again with them: muster job deploy FILE --name { $name } --set VARIABLE=VALUE
adoption-not-compared = Muster could not compare its records ({ $name }) with the cluster. { $reason } Then run: muster cluster repair
adoption-other-secrets = { $job } runs with other values of { $names }, which Muster no longer has.
adoption-other-secrets-remedy = Take them from { $path }/release.json on { $machine }, and give them with --set.
adoption-will-reschedule = { $job } is not stopped, but has no instance. Muster schedules it again.
adoption-not-offered = { $machine } has the data of { $name } in { $path }, but does not offer it to jobs. Run: muster cluster create
adoption-other-version = { $name } runs another version than the one you last deployed, probably from a restored backup. Deploy the Compose file that you want; the plan shows the differences: muster job deploy FILE
adoption-newer-folders = { $machine } has more old data of { $name }. { $folders }
adoption-set-aside = { $name } has returned to { $machine }. Its data from before { $machine } was replaced is set aside in { $path }, and may have files that the backup lacked. What later restores and rollbacks replace goes there too. No job uses it. Copy what you need, then delete that folder.
change-other-version = { $job } now runs another version than the one you last deployed. These changes are from the version on { $machine }.
restore-older-version = This backup is older than the last change to { $job } ({ $time }), so { $job } returns to an OLDER VERSION of its Compose file and images. Deploy it again afterwards for the present one.
restore-version-of = That is the version of { $time }.
restore-older-images = Images that return to that version: { $images }
update-other-version = { $job } now runs another version than the one you last deployed. The update also brings back the Compose file of that deployment.
