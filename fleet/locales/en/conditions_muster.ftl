condition-prefect-down = Prefect does not answer
condition-prefect-down-consequence = Prefect does not answer
condition-prefect-down-remedy = { $logs ->
        [journal] See: journalctl -u muster-prefect. Then: systemctl restart muster-prefect
       *[other] See { $logs }/prefect.log. Then stop Muster and run muster up again.
    }
condition-worker-stopped = Muster's worker has stopped: no operation, backup or schedule can start
condition-worker-stopped-consequence = no operation, backup or schedule can start
condition-worker-stopped-remedy = { $logs ->
        [journal] See: journalctl -u muster-worker. Then: systemctl restart muster-worker
       *[other] See { $logs }/worker.log. Then stop Muster and run muster up again.
    }
condition-pool-paused = Prefect's work pool is paused: no operation, backup or schedule can start
condition-pool-paused-remedy = Resume “{ $pool }” under Work Pools on Prefect's page.
condition-run-stalled = The run { $name } makes no progress{ $output ->
        [none] { "" }
       *[other] . Its last output: { $output }
    }
condition-run-stalled-remedy = Check what it waits for. To end it, say in the chat: cancel run { $subject }
condition-backup-repository-missing = The backup repository in { $folder } is missing
condition-backup-repository-missing-remedy = Attach and mount its disk. If it is lost: muster backup setup
condition-page-down = Muster's agent does not answer: the page and the chat are down
condition-page-down-remedy = { $logs ->
        [journal] See: journalctl -u muster-agent. Then: systemctl restart muster-agent
       *[other] See { $logs }/agent.log. Then stop Muster and run muster up again.
    }
condition-thread-stopped = The thread “{ $subject }” of Muster's API has died or hangs
condition-thread-stopped-remedy = { $logs ->
        [journal] See: journalctl -u muster-api. Then: systemctl restart muster-api
       *[other] See { $logs }/api.log. Then stop Muster and run muster up again.
    }
condition-registry-failing = { $reason ->
        [full] Muster's own disk ({ $mount }) is full: the registry cannot be written, and the machines are not watched
       *[other] Muster's registry cannot be written: the machines are not watched
    }
condition-registry-failing-remedy = { $reason ->
        [full] Free some space there. To see what fills it: du -xh -d 2 { $mount }
       *[other] Check that { $home } is writable, and on a control node: systemctl status 'postgresql*'
    }
condition-home-disk-full = Muster's own disk ({ $mount }) is { $percent }% full
condition-home-disk-full-remedy = Free some space there. To see what fills it: du -xh -d 2 { $mount }
condition-boot-files-missing = Boot files are missing: no PC can be installed from the network
condition-boot-files-missing-remedy = Build them: muster assets build
condition-certificate-expiring = { $subject ->
        [ca] The certificate of Muster's CA
        [cluster-ca] The certificate of the cluster's CA
        [https] Muster's HTTPS certificate
        [agent] The HTTPS certificate for phones
       *[member] its cluster certificate
    } { $expired ->
        [yes] expired
       *[no] expires
    } on { $day }
condition-certificate-expiring-remedy = { $subject ->
        [https] Renew it: muster ca issue, or on a control node: systemctl start muster-certificate
        [agent] Stop Muster and run muster up again, which renews it.
        [member] Renew it: muster cluster repair
       *[other] Check this computer's clock: Muster's own CAs are valid until 2049.
    }
condition-public-certificate-failed = The public certificate for { $domain } cannot be obtained
condition-public-certificate-failed-remedy = Check the settings dns_provider and dns_token. To retry now: muster ca issue, or on a control node: systemctl start muster-certificate
condition-notification-failing = Notifications cannot be delivered to { $recipient ->
        [0] URL
       *[other] recipient { $recipient } of URL
    } { $number } ({ $service })
condition-notification-failing-remedy = Check that entry of notify_urls, then run: muster alert test
condition-watcher-failing = No member is ready to report a dead control node
condition-watcher-failing-remedy = Remove the cause. If the member is to stay off, turn the setting notify_from_member off for a minute: Muster then chooses again.
watcher-title = Muster: the control node { $host } does not answer
watcher-body = { $member } has not heard from { $host } for about { $minutes } minutes. Until it is back, there are no backups and no further notifications. Check its power and network. If it is dead, restore it on another PC with your recovery kit.
condition-heartbeat-failing = The heartbeat URL cannot be called ({ $reason })
condition-heartbeat-failing-remedy = Check the setting heartbeat_url and its service.

notify-count-open = { $count } to check
notify-count-resolved = { $count } resolved
notify-resolved = { $episodes ->
        [1] Resolved: { $text }
       *[other] Resolved: { $text } ({ $episodes } times)
    }
notify-worse = It got worse ({ $cause }): { $consequences }
notify-more = … and { $count } more. See: muster status
notify-overflow = Too many messages were waiting. From here on, problems that have ended are only in TODO.md.
notify-rejected = This service did not accept a notification. See: muster status
notify-test = Muster: test
notify-works = Notifications from Muster reach you here.
