---
# Model-written example sentences for each intent; see docs/design/agent-developing.md.
# lab-1 stands for any machines, htop and nginx for any package or service, web for any job, and xyz for any name.
# `label` names the intent in a choice. A change with a `cue` is proposed at once only if that expression occurs.
intents:
  query:
    label: Look it up in the machines' data
    examples:
      [how are things looking, summarize the state of the fleet, quick status report, is everything healthy,
       anything I should worry about, how are the machines doing today, give me the big picture, all good out there,
       are any machines having trouble, health check, what's the situation, give me a rundown of lab-1,
       tell me about lab-1, how is lab-1 holding up, how's all machines doing, how is all machines,
       what's the state of things, morning how are we doing, is stuff working, I need info on lab-1,
       get me the stats for lab-1, give me an update on lab-1, any problems with lab-1,
       we had a power cut is everything back, did all machines survive the storm, what needs my attention,
       anything broken, anything on fire, how do things stand, lab-1 ok, is everything fine in lab-1,
       anything pressing]
    topics:
      cpu+cores+memory:
        [what are the specs of lab-1, how many cores has lab-1 got, what processor is in lab-1,
         which computer is the fastest, count the CPU cores, what's my most powerful machine,
         which of my PCs is the weakest, list machines with more than 4 cores,
         what hardware is in lab-1,
         which is the best machine, which one is the slowest, what's inside lab-1,
         is lab-1 strong enough for video editing,
         which PC should be replaced first, could lab-1 run a language model]
      status:
        [is lab-1 alive, is lab-1 reachable, who is offline, which boxes are down, how many machines are up,
         list the machines that are switched off, is lab-1 turned on, is lab-1 powered off, is anything down,
         how many computers do I own, show the inventory, is all machines awake, is lab-1 asleep, is lab-1 still on,
         what computers have we got, name all the machines, which ones are on, is lab-1 back yet, show every box,
         I'd like to know if any computers are off]
      events:
        [did lab-1 come back up, when did lab-1 last reboot, what happened overnight,
         any changes in the last two days, what's new since Monday, what was done on lab-1 this week,
         who rebooted lab-1, who put htop on lab-1, who removed htop, when was htop installed,
         when was lab-1 last updated, did anyone shut down lab-1, did lab-1 go offline last night,
         what was installed recently, who touched lab-1 last, did anything happen while I was away, what did I miss,
         did lab-1 reboot, has lab-1 been updated, what have you done since yesterday,
         what did you change this week, last restart of lab-1]
      last_seen:
        [when was lab-1 last seen, how long has lab-1 been gone, since when is lab-1 offline]
      memory+memory_used:
        [how much memory does lab-1 have, which box has the least memory, total RAM across all machines,
         is lab-1 running low on memory, how much free memory is left on lab-1, which machines have less than 4 GB,
         memory usage on lab-1, which machine uses the most memory, sort the machines by memory,
         I want to know how much RAM lab-1 has, lab-1 RAM,
         mem on lab-1, free -m on lab-1, who could do with more RAM, how many gigs of memory are in lab-1]
      gpu:
        [does any machine have a graphics card, which video card is in lab-1, do we have an nvidia anywhere]
      disk_free+disk_used+disk_size:
        [how much space is left on lab-1, are we running out of storage anywhere, which disk is the fullest,
         how big is the drive in lab-1, disk usage across all machines, is lab-1 filling up,
         how much room is left on lab-1, which of my machines is low on disk space,
         how much storage do we have altogether, how full is lab-1, which node has the biggest disk,
         check the disk space on lab-1,
         df on lab-1, where is there room for 100 GB, will 50 GB fit on lab-1, how large is the disk,
         who has the most space to spare,
         GB left on lab-1]
      disk_failing:
        [are any drives failing, are the disks healthy, any SMART warnings]
      ssd:
        [which machines have an SSD, which ones still have a spinning disk, is lab-1 on flash or a hard drive]
      load+cpu_usage:
        [what's the load on lab-1, which machine is the busiest, how hard is lab-1 working, which ones are idle,
         CPU usage of all machines, average load in lab-1, is lab-1 busy]
      temperature:
        [what's the temperature of lab-1, is anything overheating, which PC runs hottest, is lab-1 getting too warm,
         show me the temps, what's the hottest machine, is lab-1 running warm,
         lab-1 degrees, how many degrees is lab-1 at]
      battery:
        [battery level of lab-1]
      os:
        [which Debian version is on lab-1, what operating system do the machines run, which distro is on lab-1,
         what Linux are they on]
      kernel:
        [are all machines on the same kernel, kernel version of lab-1, uname on lab-1]
      uptime:
        [which machine has been up the longest, uptime of all machines, how long since lab-1 was restarted,
         how long has lab-1 been running, since when is lab-1 on, how many days has lab-1 been up,
         boot time of lab-1]
      updates:
        [does lab-1 need updates, which machines are out of date, how many patches are waiting on lab-1,
         is lab-1 up to date, any upgrades available, check for updates on lab-1, show the pending updates,
         who is behind on patches, are we patched, somebody is asking whether all machines are patched,
         has lab-1 got updates waiting, do I have to patch anything]
      reboot_required:
        [does anything need a reboot, which machines are waiting for a restart, do any machines want a restart,
         is anything waiting on a reboot, is a restart due on lab-1, which PC has to be rebooted]
      address:
        [what address does lab-1 have, list the IP addresses, lab-1 IP, I forgot the address of lab-1]
      mac:
        [MAC address of lab-1]
      serial:
        [serial number of lab-1]
      model:
        [what make and model is lab-1, which is the oldest machine, which of them are made by Dell,
         what brand is lab-1, what kind of computer is lab-1, do we have any HP machines, how old is lab-1,
         which ones are HPs]
      power:
        [how much electricity does the fleet draw, how many watts does lab-1 pull, energy consumption this week,
         what do the machines cost in power, what's the total power draw, what does running all this cost me]
      groups:
        [which machines are in lab-1, what groups are there, which group does lab-1 belong to]
      failed_units:
        [has any service failed anywhere, which machines have crashed services]

  troubleshoot:
    label: Find the cause of the problem
    examples:
      [the sound is broken on lab-1, the scanner isn't found on lab-1,
       what's the matter with lab-1, lab-1 keeps crashing, lab-1 is acting up, figure out what is wrong with lab-1,
       something is off with lab-1, investigate lab-1, troubleshoot lab-1, why does lab-1 keep rebooting,
       why does web keep dying, web won't start, the web job keeps restarting, what's wrong with web,
       web is throwing errors, web isn't loading, why did web crash, web is stuck in pending,
       find out why the web job is failing, web seems broken, web gives me a 500 error, web times out,
       web is broken again, nobody can open web, diagnose web, lab-1 isn't working,
       lab-1 keeps shutting down by itself, web fell over, the network is flaky on lab-1,
       lab-1 is behaving strangely, have a look at lab-1, something is broken, nothing works today,
       the site shows an error page, web shows a blank page, the reboot of lab-1 gets stuck,
       shutdown never finishes on lab-1, restarting lab-1 changed nothing, lab-1 is in a boot loop,
       a pupil says lab-1 does weird things, somebody reported trouble with lab-1, lab-1 is playing up]
    topics:
      slow:
        [why is lab-1 so slow, lab-1 feels sluggish, lab-1 is crawling today, lab-1 keeps freezing any idea why,
         everything takes forever on lab-1, lab-1 is lagging badly take a look, lab-1 hangs,
         what's slowing lab-1 down, why is all machines so slow, people complain that lab-1 is unusable,
         why is web so slow, lab-1 froze, lab-1 is really laggy, what's up with lab-1 it's so slow,
         one of the computers is terribly slow, programs take ages to start, the mouse stutters on lab-1,
         the browser keeps freezing, somebody says their PC is lagging, videos are choppy on lab-1,
         lab-1 is swapping like mad, lab-1 has ground to a halt, lab-1 is stuck, lab-1 is frozen again,
         lab-1 barely reacts, is lab-1 running slowly, nothing opens on lab-1,
         typing lags behind on lab-1, windows take seconds to open on lab-1,
         a user says lab-1 has been laggy all morning, logging in on lab-1 takes minutes,
         lab-1 is like wading through mud]
      down:
        [I can't reach lab-1, lab-1 isn't responding, how come lab-1 is offline, lab-1 dropped off the network,
         lab-1 won't come up, lab-1 seems dead, why did lab-1 go down, why can't I connect to lab-1, web is down,
         lab-1 stopped answering what's going on, lab-1 is down again, lab-1 has gone quiet,
         what happened to lab-1 it's gone, lab-1 keeps dropping out, lab-1 won't wake up,
         how come web is unreachable, one computer won't turn on, the screen of lab-1 stays black,
         no sign of life from lab-1, a machine has disappeared, ssh to lab-1 times out, one of the PCs is dead,
         I can't log in to lab-1,
         not a sound from lab-1, lab-1 doesn't answer pings, we haven't heard from lab-1]
      updates:
        [why do updates fail on lab-1, the update is stuck on lab-1, apt throws errors on lab-1,
         upgrade failed on lab-1, install keeps failing on lab-1]
      unit:
        [printing doesn't work on lab-1, nobody can print,
         nothing comes out of the printer, print jobs are stuck in the queue, lab-1 won't print,
         the printer has stopped working, nginx keeps dying on lab-1, nginx won't start on lab-1,
         my pages don't come out,
         no printer shows up on lab-1, whoever sits at lab-1 can't print, the share on lab-1 won't open,
         the worksheets sent from lab-1 never arrive at the printer]
      heat:
        [the fan on lab-1 is very loud, one of the PCs is really noisy, lab-1 sounds like a hair dryer,
         something smells burnt, lab-1 is hot to the touch, a fan is roaring, lab-1 is cooking, why is lab-1 so hot,
         lab-1 turns itself off when it gets warm, there is a humming noise from lab-1,
         hot air blows out of lab-1, the case of lab-1 is burning hot, lab-1 makes a racket,
         lab-1 is overheating, lab-1 keeps overheating]
      disk:
        [I can't save files on lab-1, saving fails, copying to the share stops halfway, it says the disk is full,
         uploads to lab-1 fail with a write error, the shared drive takes no more files, lab-1 has run out of space,
         people get out of space errors, there is no room left,
         I got a low disk warning from lab-1, my backup complains that lab-1 is nearly full,
         lab-1 refuses new files, the videos no longer fit on lab-1]

  manual:
    label: Search the manual
    examples:
      [does what I tell you leave the house, do you send my messages to the cloud,
       how do I enrol another computer, how can I add a laptop to the fleet, can I use ARM boards,
       does Muster work without internet, how do I upgrade Muster itself, how do I restore a backup,
       where does Muster keep its data, in which folder are backups kept, how do I set up notifications,
       can I get alerts on Telegram, how do I get told on my mobile when a machine fails, how does wake on LAN work,
       how do I enable network boot, what do I set in the BIOS, can I keep my own DHCP server,
       how do I write my own job, how do I put machines into a group, how to schedule a reboot,
       is it possible to use my own language model, can I connect Ollama, how do approvals work,
       how do I change the approval policy, what ports does Muster need, what are the hardware requirements,
       does it support Windows or Ubuntu, will the installation wipe the disk, how do I uninstall Muster,
       where is the config file, how do I use voice control, can I open the dashboard from my phone,
       what does draining mean, what is a snapshot for, explain what quorum means, how do I add an Ansible role,
       how do I get my public key onto the machines, how do I reinstall a machine,
       what's the procedure for replacing a disk, is there a way to give someone read-only access,
       where are the docs on HTTPS, how do I get to the Nomad web interface, open the Prefect UI,
       how do I rename a machine, how would I remove a node, how do I roll back a job,
       how do I install packages on several machines, can machines sleep when idle, can I run it over wifi,
       PXE-E61 media test failure check cable, the screen says no bootable device,
       I get permission denied publickey, error address already in use, host key verification failed,
       what does no cluster leader mean, E could not get lock /var/lib/dpkg/lock, connection refused on port 4646,
       TFTP open timeout, secure boot violation, UNREACHABLE failed to connect to the host via ssh,
       the installer says no disk found, 401 unauthorized from the API, no space left on device,
       unable to locate package, how would I go about adding an old Mac, can alerts go to email,
       can Muster run offline, can I run Docker containers on the cluster, can I mix different hardware,
       do the PCs need UEFI, how do I create an API key, how do backups work, how do I deploy a job,
       how do I set up a cluster, what's the best way to back up the control node, can I use a GPU for the models,
       how do I change the port, how do I give a machine a static IP, what happens when the control node dies,
       ssh connect to host port 22 connection timed out, I'm seeing x509 certificate has expired,
       dpkg was interrupted you must manually run dpkg, what does this error mean failed to place allocation,
       temporary failure resolving the mirror, iPXE says nothing to boot,
       I was given another old PC how do I get it to join,
       how do I open the page on my phone,
       what is Nomad, what is Consul for, what does Prefect do, explain Consul in simple words,
       why does Muster use Nomad, what is Muster, how does Muster work, tell me about Prefect,
       what is the control node, what is the recovery kit, what is an expert in Muster, explain what a playbook is]
    topics:
      notifications by email:
        [notify me whenever a disk fills up, let me know if a computer goes offline, email me if something breaks,
         how can I receive a message if there is a problem]

  todo:
    label: Show the open to-do items
    examples:
      [anything on the to-do list, what's left for me to fix, any open items, what do I still need to take care of,
       outstanding tasks, read me the todos, is there anything I have to deal with, what's on my plate,
       what is still unresolved, any loose ends, show open to-dos, any chores for me, what needs my attention,
       what is that red warning about]

  approvals:
    label: Show what waits for approval
    examples:
      [anything waiting for my approval, do I need to sign off on something, pending approvals, what needs my OK,
       are you waiting for me to confirm anything, show the approval queue, is there something to approve,
       which requests await my go-ahead, what's waiting on my decision, anything I have to say yes to,
       what would that do, what does that change, is that safe]

  schedules:
    label: Show the schedules
    examples:
      [what's scheduled, is anything planned for tonight, list upcoming operations, which reboots are scheduled,
       show the recurring tasks, when is the next scheduled shutdown, what's coming up for lab-1,
       what is queued for later, any planned maintenance this week,
       what's on the schedule, what will run automatically tomorrow, what's lined up,
       what jobs are scheduled for later]

  list_runs:
    label: Show the recent runs
    examples:
      [what ran recently, run history, list the latest flows, show the last few flow runs, which flows ran today,
       how did the recent runs go, recent runs on lab-1, what have you been running lately,
       what were the last 5 runs, did that succeed, is it finished yet]

  live_runs:
    label: Show the runs in progress
    examples:
      [are any flows still running, what's in progress, is a run going at the moment, what are you working on,
       has the run finished yet, which runs are under way]

  failed_runs:
    label: Show the failed runs
    examples:
      [did any runs fail, any failed flows today, list the runs that went wrong, which flows ended in an error,
       show recent failures, did anything fail last night]

  explain_failure:
    label: Explain the last failed run
    examples:
      [why didn't the last run work, what made that flow fail, what was the error in the last run,
       explain what broke in that run, the run failed what happened, reason for the last failure,
       why did the install fail, how come the update run blew up, what caused the failed run,
       why didn't that go through, that failed how come, what went wrong with that]

  waiting_pcs:
    label: Show the PCs that wait for installation
    examples:
      [did the new PC show up, any computers waiting to be installed, I plugged in a new box do you see it,
       has anything new booted from the network, list newly discovered machines,
       is there new hardware waiting for setup, which PCs are not installed yet,
       have you detected any unknown machines, any fresh machines wanting to join,
       I netbooted a laptop is it showing up, any new arrivals to install,
       anything waiting for an install]

  cluster:
    label: Show the cluster's servers and quorum
    examples:
      [which node is leading the cluster, who's the current leader, do we have quorum,
       which machines are the cluster servers, how many servers can we lose, is the cluster in good shape,
       would the cluster survive without lab-1, is lab-1 the leader, is it safe to take lab-1 down,
       list the voting members, who is in charge of the cluster, is the quorum intact,
       how many servers does the cluster have, is raft healthy, can I safely switch lab-1 off,
       are we quorate]

  cluster_capacity:
    label: Show the cluster's free capacity
    examples:
      [is there room for another job, how much capacity is left, how full is the cluster,
       free resources in the cluster, can the cluster take more work, how much headroom do we have for jobs,
       how much RAM can jobs still get, would one more instance fit, spare CPU and memory on the cluster,
       cluster utilization, how much memory is unreserved in the cluster, can I fit more jobs]

  cluster_jobs:
    label: Show where the jobs run
    examples:
      [where is web running, which machine hosts web, what's the URL of web, how do I reach web,
       what port is web listening on, is web up, how many instances of web are there, what is deployed at the moment,
       list the workloads, what jobs are on lab-1, what is lab-1 hosting, which node did the web job land on,
       give me the address for web, are all jobs running, status of the web job, what services does the cluster run,
       where does web live, show the running jobs and where they are, what's running where, which jobs are running,
       which applications are there, list my apps, what apps do we have, show my applications]

  cluster_logs:
    label: Show the log of the job {program}
    examples:
      [web logs, tail the log of the web job, what is web printing, show the output of web,
       let me see what web has logged, stderr of web, any errors in the web logs, pull up the last lines from web,
       what does web's log say]

  experts:
    label: Show the language models
    examples:
      [what LLMs do we have, which model am I talking to, which AI models are loaded, list the available experts,
       what model is answering me, are the language models online, which models can I choose from,
       what LLM is behind you, is there a model for coding, where do the models run, what models are there]

  snapshots:
    label: List the snapshots
    examples:
      [list the snapshots, which saved states are there, what snapshots do I have, show your saved states,
       do we have any snapshots, what states can I go back to, when was the last snapshot taken, snapshots,
       what checkpoints of the agent have been saved]

  keys:
    label: List the API keys
    examples:
      [list the API keys, which keys exist, who has access to the API, show the access tokens,
       what keys have been issued, how many API keys are active, who has a key, API keys]

  recall:
    label: Search my notes
    examples:
      [what is in your notes about xyz, what have you written down, what did I ask you to remember,
       did I ever tell you about xyz, show your notes, did I mention where the xyz is, any notes on lab-1,
       what did I note about lab-1, do you remember who has the xyz]

  forget:
    label: Forget “{text}”
    examples:
      [delete that note, forget the bit about the xyz, that note is outdated,
       remove the note about lab-1, you can forget what I told you about the xyz, erase that from your notes]

  help:
    label: Show what I can do
    examples:
      [what are you able to do, what can I ask you, which commands do you understand, show me your capabilities,
       I'm lost what are my options, what kind of things can you help with, give me some examples of what to say,
       what are you good for, how do I use you, what can you do for me, what do you do, you are not helping,
       what can I say,
       what sort of things can you do]

  create_key:
    label: Explain how to create a key
    examples:
      [create an API key, make a new viewer key for xyz, generate an access token, I need a new operator key,
       issue a key for my tablet]

  transfer_snapshot:
    label: Explain how to export or import a snapshot
    examples:
      [export the snapshot xyz, download a snapshot, import a snapshot from a file, upload a saved state,
       export the saved state as an archive]

  plan_experts:
    label: Preview the placement of language models
    examples:
      [preview the model placement, show the placement plan, which models would fit on which machine,
       dry run of placing the experts]

  provision:
    label: Apply the configuration to {machine}
    cue:
      - \w*provision\w*|\w*config\w*|playbook|ansible|setup|set .*up|converge
    examples:
      [reprovision lab-1, apply the configuration to lab-1 again, reapply the config on lab-1, reconfigure lab-1,
       re-run the setup on lab-1, push the config to lab-1, lab-1 has drifted put its configuration back,
       run provisioning on lab-1 once more, set lab-1 up again, redo lab-1's configuration, re-provision lab-1,
       re-apply the playbook to lab-1]

  rename:
    label: Rename {machine} to {name}
    cue:
      - \w*nam(e|ed|ing)|call|called|known as|relabel
    examples:
      [rename lab-1 to xyz, call lab-1 xyz from now on, change the name of lab-1 to xyz, lab-1 should be called xyz,
       give lab-1 the name xyz, set lab-1's hostname to xyz, let's name lab-1 xyz, lab-1's new name is xyz,
       I want lab-1 renamed as xyz, from now on lab-1 is known as xyz, call lab-1 xyz instead]

  remove:
    label: Retire {machine}
    cue:
      - retire\w*|decommission\w*|(remove|delete|drop) (the )?(host|it)|forget (the )?host|(de|un)register
      - for good|off the (list|books)|permanently|out of (all hosts|the inventory)
    examples:
      [retire lab-1, decommission lab-1, take lab-1 out of the fleet for good,
       lab-1 is going to the scrapyard remove it, delete lab-1 from the inventory,
       I sold lab-1 drop it from the fleet, deregister lab-1, remove lab-1 permanently, lab-1 is dead retire it,
       forget lab-1 for good, we gave lab-1 away take it off the list]

  deploy_job:
    label: Deploy the job {program}
    cue:
      - \w*deploy\w*|launch|start|(spin|bring|fire|get|stand) .*(up|running|going|online)
      - roll .*out|ship|push|put|run|submit
    examples:
      [deploy web, launch the web job, spin up web, get web running on the cluster, roll out the new version of web,
       ship web, bring web up, start web, put web on the cluster, redeploy web, fire up the web job, push web out,
       deploy a web expert, submit the web job]

  build_cluster:
    label: Build the cluster
    cue:
      - (?<!save the )(?<!save my )(?<!save our )cluster
    examples:
      [form a cluster out of all machines, set the cluster up, join the machines together into a cluster,
       bootstrap the cluster, cluster these PCs, get a cluster going, build me a cluster, initialize the cluster,
       turn these boxes into one cluster, put the cluster together,
       tie these machines into a cluster]

  backup:
    label: Back up the cluster
    cue:
      - backup|back\w* .*up|copy of the cluster
    examples:
      [make a backup, back up the cluster, take a cluster backup now, run a backup, I want a fresh backup,
       time for a backup of all machines, save a copy of the cluster state, kick off a backup to be safe,
       get the cluster backed up, back it all up, back up all machines,
       grab a backup of the cluster]

  place_experts:
    label: Distribute the language models
    cue:
      - models|experts?|llms|placement
    examples:
      [spread the models across the cluster, distribute the LLMs over the machines, place the experts,
       rebalance the language models, put the models wherever they fit best, assign language models to the nodes,
       redo the model placement, roll out the experts on all machines, deploy an expert for programming,
       share the models out over the nodes]

  use_language_model:
    label: Answer with the model {name}
    cue:
      - model|llm
    examples:
      [switch to qwen3, use qwen3 from now on, change the language model to xyz, answer with qwen3,
       make qwen3 the default model, I want to talk to qwen3 instead, load the xyz model, swap the LLM for xyz,
       let's try qwen3, set the model to qwen3, switch over to the qwen3 model]

  retry_failed:
    label: Retry the failed run
    cue:
      - retry|re ?run|again|another (go|try|shot)|redo|repeat|more time|once more
    examples:
      [retry the failed run, give that another go, run the failed one again, try it one more time,
       rerun whatever failed, redo the flow that broke, give the failed run another shot,
       have another try at the last failure, retry what failed on lab-1]

  cancel_run:
    label: Cancel the current run
    cue:
      - abort|(cancel|stop|kill|halt|interrupt|call off) .*(run|running|flow|progress|doing|operation|current\w*)
    examples:
      [abort the running flow, cancel what's running, stop the run in progress, kill that run,
       interrupt the current operation, call off the update that is running, stop what you are doing,
       abort the install on lab-1, cancel the ongoing run, stop whatever is in progress,
       abort whatever's running]

  cancel_schedule:
    label: Cancel a schedule
    cue:
      - unschedule|(cancel|delete|remove|drop|scrap|call|stop|clear|rid|take) .*(schedule\w*|planned|recurring|reboot|shutdown|restart|updates?)
    examples:
      [cancel the scheduled reboot, delete that schedule, call off the planned shutdown of lab-1,
       drop the recurring update, unschedule the restart of lab-1, scrap tonight's reboot,
       remove the nightly shutdown from the schedule, get rid of the scheduled task, stop the weekly updates,
       cancel the reboot planned for tomorrow]

  save_snapshot:
    label: Save a snapshot {name}
    cue:
      - (save|store|take|make|create|keep) .*(snapshot|state|checkpoint|memory)
      - save .*as xyz|^snapshot|^checkpoint
    examples:
      [take a snapshot called xyz, save your state as xyz, make a snapshot, create a snapshot named xyz,
       snapshot the agent as xyz, store the present state under xyz, save a checkpoint and call it xyz,
       save snapshot xyz, save where we are as xyz, save the agent's memory under the name xyz,
       take a snapshot and name it xyz]

  load_snapshot:
    label: Load the snapshot {name}
    cue:
      - (\w*load|restore|back|revert|return|switch|reset) .*(snapshot|state|checkpoint)
      - state back
    examples:
      [load the snapshot xyz, restore the xyz snapshot, go back to the saved state xyz, revert to snapshot xyz,
       bring back the state called xyz, restore your state from xyz, roll the agent back to the xyz state,
       load the state I saved as xyz, switch to checkpoint xyz]

  delete_snapshot:
    label: Delete the snapshot {name}
    cue:
      - (delete|remove|drop|rid|discard|throw|erase|trash|bin)(?=$| .*(snapshot|state|checkpoint))
      - snapshot .*(delete|remove|drop|can go)
    examples:
      [delete the snapshot xyz, remove the xyz snapshot, get rid of the saved state xyz,
       throw away the snapshot called xyz, discard checkpoint xyz, I don't need the xyz snapshot anymore drop it,
       erase the state named xyz]

  debug_on:
    label: Turn debug mode on
    cue:
      - on|enable|activate|start|enter|into|in debug|want|give|to debug
    examples:
      [enable debugging, switch debug on, activate debug mode, start debug logging, I want verbose output,
       go into debug mode, debug on, turn on verbose logging, give me debug output of your tool calls,
       put yourself in debug mode,
       flip debugging on]

  debug_off:
    label: Turn debug mode off
    cue:
      - off|disable|deactivate|stop|exit|leave|no more|enough|done|end|out|quit
      - kill
    examples:
      [disable debugging, switch debug off, deactivate debug mode, stop debug logging, enough verbose output,
       exit debug mode, debug off, turn off verbose logging, I'm done debugging turn it off again,
       no more debug output, leave debug mode,
       you can turn debugging off now]

  test_notifications:
    label: Send a test notification
    cue:
      - test\w* .*(alert|notif|message|ping|push)\w*|(alert|notif)\w* test|(check|verify|try|sure|see) .*(alert|notif)\w*
      - dummy|sample
    examples:
      [send a test notification, test the alerts, check that notifications reach me, fire off a test alert,
       ping my phone with a test message, verify that alerting works, try out the notification channels,
       see if notifications work,
       shoot me a test alert]

  revoke_key:
    label: Revoke the key {name}
    cue:
      - revoke\w*|(delete|remove|disable|invalidate|kill|cancel|block|deactivate) .*(key|token)
      - key .*(kill|disable|invalidate)
    examples:
      [revoke the key xyz, delete the API key called xyz, invalidate the xyz key, disable xyz's API key,
       the xyz key leaked revoke it, remove the access token for xyz, kill the key named xyz, revoke the xyz token]

  mute:
    label: Mute the warnings of {machine} {program} {until}
    cue:
      - (mute|silence|snooze|hush|shush) (.* )?hosts?
      - (mute|silence|snooze|quiet\w*|pause|suppress|ignore|off|disable|hide) .*(alert|warning|notif|alarms .*host)\w*
      - stop (warn|alert|nagg|notif)\w*
    words:
      program: {disk: disk, storage: disk, memory: memory, ram: memory, temperature: temperature, heat: temperature,
                backup: backup, update: update, updates: update, reboot: reboot, offline: offline, battery: battery}
    examples:
      [mute the alerts for lab-1, silence lab-1, snooze the warnings from lab-1, pause notifications for lab-1,
       quiet the alarms on lab-1, suppress the disk alert on lab-1, turn off the alerts for lab-1,
       stop warning me about lab-1, stop nagging me about lab-1, ignore the temperature warning on lab-1,
       mute the backup warning, I'm working on lab-1 so silence its alerts, disable notifications about lab-1,
       snooze that memory alert, mute lab-1]

  unmute:
    label: End the mute of {machine} {program}
    cue:
      - un ?(mute|silence|snooze) .*(host|alert|warning|notif)\w*|(alert|warning|notif)\w* .*(back|again)
      - (end|lift|remove|cancel|stop|clear) .*(mut|silenc|snooz)\w+ .*hosts?
      - (resume|re ?enable|back on) .*(alert|warning|notif)\w*|(warn|alert|notify) .*again
    words:
      program: {disk: disk, memory: memory, temperature: temperature, backup: backup}
    examples:
      [unmute the alerts for lab-1, turn the alerts for lab-1 back on, resume notifications for lab-1,
       end the mute on lab-1, lift the silence on lab-1, I want warnings from lab-1 again, unsnooze lab-1,
       re-enable the alerts of lab-1, warn me about lab-1 again, unmute the disk alert]

  limits:
    label: Show your limits
    examples:
      [which limits have I set, list the alert thresholds, what are the warning thresholds,
       show the limits I configured, at what level do you warn me, are any custom limits set,
       what is the disk limit, is 80 percent disk usage too much, is 70 degrees a problem,
       from when on is memory a worry]

  set_limit:
    label: Warn when {program} reaches {number} {machine}
    cue:
      - (warn|alert|alarm|notif|tell|know|ping|message|limit|threshold)\w* .*3
    words: &readings
      program: {disk: disk, disks: disk, drive: disk, storage: disk, memory: memory, ram: memory, load: load,
                temperature: temperature, temp: temperature, degrees: temperature, hotter: temperature, c: temperature}
    examples:
      [tell me when the disk of lab-1 is over 70 %, alert me if memory on lab-1 goes above 90 percent,
       let me know when lab-1 gets hotter than 80 degrees, notify me once lab-1's disk is more than 85 % full,
       I want a warning when RAM usage exceeds 90 %, raise the disk threshold on lab-1 to 95,
       warn me if the temperature on lab-1 passes 75, set up an alert for disk usage above 80 % on lab-1,
       lower the memory limit to 70, ping me when any disk hits 90 percent, alert me when the load reaches 8,
       change the temperature alert for lab-1 to 85, warn me if lab-1 uses more than 80 % of its memory]

  remove_limit:
    label: Remove the limit for {program} {machine}
    cue:
      - (remove|delete|drop|clear|reset|rid|scrap|default) .*(limit|threshold)s?|(limit|threshold) .*default
    words: *readings
    examples:
      [drop the disk limit on lab-1, get rid of my memory threshold, reset the temperature threshold of lab-1,
       put the disk limit back to the default, remove the limit I set for the disk, delete the alert threshold for RAM]

  hello:
    label: A greeting
    cue:
      - hi|hello|hiya|howdy|greetings|morning|afternoon|evening|meet|back
    examples:
      [hello there friend, good morning to you, hi it's me again, morning all, good evening hope all is well, hello
       nice to meet you, hi I'm back from lunch, just wanted to say hi, afternoon I hope you slept well, hiya long
       time no see]

  thanks:
    label: Thanks
    cue:
      - thank\w*|thx|cheers|appreciate\w*|great|perfect|brilliant|awesome|lovely|nice|well done|\w*saver?d?|help(ed|ful)|star|best|legend
    examples:
      [thanks a lot that helped, thank you that was quick, many thanks for sorting that out,
       I really appreciate your help, great that did the trick, perfect exactly what I needed, you saved my day,
       well done, you're the best, cheers that was easy, nice one, you have been very helpful, awesome work today,
       that's a relief thanks,
       ok good to know, lovely that is one worry less thanks, phew glad to hear it]

  goodbye:
    label: A farewell
    cue:
      - \w*bye|see (you|ya)|night|later|weekend|home|off|done|all for|thats (it|all)|take care|a day|leaving|go
    examples:
      [see you later, bye for now, I'm done for the day, that's everything for now, have a good weekend, I'm going
       home now good night, talk to you later, let's call it a day, I have to go take care, signing off see you next
       week, nothing more from me goodbye]

  chat:
    label: Small talk
    cue:
      - you|youre|your|sorry|coffee|day|testing
    examples:
      [how are you today, how is it going with you, how was your weekend, are you doing okay, I hope you are well,
       are you there, are you still awake, sorry about that, sorry I was rude to you, I had a long day, I need a
       coffee first, you must be busy, do you ever get tired, I like working with you]

  outcome:
    label: Show how the last request ended
    examples:
      [did it work, did you fix it, did that help, is it fixed now, has that worked, was it successful,
       did that go through, is it done, have you finished that, how did it go, is the problem solved,
       did you manage to do it, does it work again now, did that do the trick, so is that sorted, did the fix work]

  browse_backups:
    label: Show the backups of {program}
    examples:
      [I lost a file in web, I deleted something in web by accident can I get it back,
       a document has vanished from web, can I recover a deleted page of web, which backups of web are there,
       list the backups of web, does web have a backup, is web backed up, what is in the backup of web,
       I need an older copy of a file from web, get my lost photos back from web, when was web last backed up]

  prepare_restore:
    label: Prepare restoring {program} from a backup
    examples:
      [restore web, restore web from the backup, restore web from last night's backup,
       restore yesterday's data of web, bring back the data of web from a backup, recover web from its latest backup,
       I want to restore the web backup, put last week's backup of web back]

  none:
    label: Something else
    examples:
      [write a haiku about lab-1, what time is it, what time is it in xyz, mute the TV, mute the speaker,
       unmute the TV, set the temperature to 21 degrees, set the volume to 50 percent, turn on the fan in lab-1,
       stop the music in lab-1, clean the floor in lab-1, start the vacuum, open the window in lab-1,
       set the brightness in lab-1 to 50, what day is it today,
       play some jazz, turn up the volume, turn off the lights,
       switch on the TV, turn on the lab-1 lights, start the dishwasher, lock the front door, turn the heating down,
       order a pizza, book a flight to Rome, cancel my dentist appointment, cancel my subscription,
       what's on my calendar, schedule a meeting with Tom, send an email to my boss, text my sister that I'm late,
       read my messages, remove eggs from my cart, delete my browser history,
       update my address, update my social media status, restart the song, restart my phone, reboot the router,
       install a ceiling fan, back up my phone's photos, take a picture, where are my car keys,
       the washing machine is broken, how much money is in my account, how are my stocks doing,
       pay the electricity bill, show my recent transactions, what is the status of my order, track my package,
       list the best restaurants nearby, find a plumber, are there any jobs for nurses near me,
       how much battery does my watch have, is the store open, is the train running late,
       where is the nearest pharmacy, show me pictures of puppies, never mind, how many miles did I run,
       log my workout, check my blood pressure, change my ringtone, change my password,
       alert me when tickets go on sale, is there a storm warning, look up a phone number, I need a new coat,
       get me a taxi, asdf qwer, copy my photos to lab-1, delete the files in my home folder on lab-1,
       format the disk of lab-1, take sudo away from xyz on lab-1, change the wallpaper on lab-1,
       order more RAM for lab-1, overclock lab-1, mine bitcoin on all machines, print this on lab-1,
       open port 80 on lab-1, change the root password on lab-1, reset the password of xyz on lab-1,
       delete /tmp/old on lab-1, edit /etc/hosts on lab-1, copy /etc/hosts to lab-1, lab-1 is under my desk,
       remove sudo from xyz on lab-1, I like lab-1, play music in lab-1,
       lock the screens in lab-1, sign xyz out of lab-1, log off all users on lab-1, kick xyz off lab-1,
       give lab-1 another IP address, change the DNS server on lab-1, enable the firewall on lab-1,
       close port 22 on lab-1, block a website on lab-1, xyz forgot the password,
       switch off unattended updates on lab-1, plug in the cable of lab-1, replace the fan of lab-1,
       add more memory to lab-1, put Windows on lab-1, encrypt the disk of lab-1, resize the partition on lab-1,
       send a message to the screens of lab-1, take a screenshot of lab-1, scan lab-1 for viruses,
       connect lab-1 to the wifi, change the keyboard layout on lab-1, flash the BIOS of lab-1,
       recover a deleted file on lab-1, share a folder on lab-1, which websites did xyz visit,
       lab-1 got a new power supply last spring, lab-1 belongs to xyz, when does the warranty of lab-1 end,
       where do we buy paper, who has the key to the room, that was useless, that did not help at all,
       clean the dust out of lab-1, add a second screen to lab-1, delete the photos on lab-1,
       move my documents to lab-1, lab-1 is going to another room, lab-1 was a gift, get the ads off lab-1,
       is there malware on lab-1, what monitor is attached to lab-1, block the USB ports of lab-1,
       lab-1 works again now, pause the updates on lab-1, install Windows on lab-1, install printer on lab-1,
       install drivers on lab-1, buy a larger drive for lab-1, order a spare disk for lab-1, sell lab-1,
       reboot the switch in lab-1, turn the lab-1 projector off, email the parents, phone the provider,
       put macOS on lab-1, rename a folder on lab-1, the spare bulbs are in the top drawer,
       the plumber comes on Thursdays, my sister's birthday is in May, we keep the toner in the cupboard,
       note that the meter is in the hall, tell me the password of xyz, ring the company]
    topics:
      talk:
        [add xyz to my list, add milk to the shopping list, set a timer for ten minutes, wake me up at seven, remind me to call mom,
         write an article for web, draft a notice that web is unavailable on Friday, write a limerick about lab-1,
         write a message telling my colleagues that lab-1 is being repaired, word a sign for lab-1 that says do not use,
         write a short mail to the parents that web is back, translate lab-1 is switched off into Spanish,
         how do I tell the kids nicely that lab-1 stays off today, suggest a funny nickname for lab-1,
         what does it cost to run a 90 watt computer for a month at 35 cents per kWh,
         what's the weather like tomorrow, how hot is it outside, what's the temperature in Madrid, tell me a joke,
         write a poem about autumn, who won the game last night, what is the capital of Peru,
         how tall is the Eiffel tower, what's 12 times 9, convert 5 miles to kilometers,
         translate good morning into French, how do I cook rice, how do I change a flat tire, how can I lose weight,
         how do I remove a wine stain, how to tie a tie, how do I reset my phone, how do I fix a leaking tap,
         how do I apply for a passport, how does a jet engine work, how do I get better at chess,
         can I freeze cheese, can dogs eat grapes, can I bring a bike on the train, is it safe to drink rain water,
         why is the sky blue, why is my car making a noise, why won't my plants grow, my back hurts,
         why is traffic so slow, what's wrong with my cat, what's the price of gold, what are mortgage rates now,
         should I invest in funds, how much is my house worth, what's in the news, what happened in 1969,
         who is the leader of Canada, who invented the telephone, when did the war end,
         how many people live in India, which planet is the largest, which country has the most lakes,
         how long do elephants live, how many calories are in a banana, how much water should I drink,
         how far away is the moon, what movies are showing, recommend a good book,
         which car model is the most reliable, what laptop should I buy, when does the new phone come out,
         give me a recipe for soup, what should I have for dinner, what does ubiquitous mean,
         explain quantum physics, tell me about the Roman empire, what is the meaning of life, do you have feelings,
         what's your favourite colour, are you a robot, I'm bored, that's interesting, go on, tell me more,
         say that again in other words, why, what do you think, write a Python function that sorts a list,
         fix this SQL query, what is the difference between TCP and UDP, explain recursion,
         why does my code throw an exception, summarize this text, help me with my homework, draft a cover letter,
         count to ten, tell me a long story, what are the symptoms of flu, what's the team's schedule,
         who is the best player of all time, what channel is the match on, what size of battery does the remote take,
         name three kinds of trees, how do I get paint off a wall, how do I grow tomatoes, how do I train a puppy,
         how do I connect my headphones, how do I set up a tent, can I use butter instead of oil,
         how do I install an app on my TV, who painted the Mona Lisa, who was Napoleon, who wrote Moby Dick,
         when was the printing press invented, where is Mount Kilimanjaro, where is Lisbon, where do penguins live,
         what language is spoken in Brazil, what is the longest river in Africa, how deep is the ocean,
         how old is the universe, how hot is the sun, at what temperature does water boil,
         how fast does light travel, how many bones does a human have, what causes earthquakes,
         why do leaves turn yellow, why do we dream, what is photosynthesis, what is inflation, how do vaccines work,
         what do pandas eat, is a tomato a fruit, are whales mammals, which is bigger Mars or Venus,
         what was the French revolution about, what are the rules of cricket, what currency does Japan use,
         tell me a fun fact, what do you know about volcanoes, explain black holes to a child,
         explain democracy in one sentence, what's the difference between a frog and a toad,
         what is an operating system, what is a compiler, what does a CPU do, what is RAM good for,
         what does DNS stand for, what is an IP address, explain how encryption works, how does the internet work,
         what is a VPN, what is RAID, what is the difference between an SSD and a hard drive,
         difference between a process and a thread, who created Linux, who built the first computer,
         how many bits are in a byte, what is machine learning, what is open source,
         which programming language should I learn, write a bash loop over files, write a regex for dates,
         how do I reverse a string in JavaScript, what does chmod do, how do I sum a column in Excel,
         what makes a password strong, what is phishing, how do I bake bread, how do I make an omelette,
         how do you make tomato sauce, how long should I boil an egg, what can I cook with potatoes and leeks,
         what wine goes with fish, how to brew good tea, a quick vegetarian lunch idea, how do I descale a kettle,
         how do I sew on a button, how often should I water a cactus, what's the best way to learn Spanish,
         how do I fold a paper plane, teach me to juggle, how can I sleep better, write a limerick about a cat,
         write a short poem about computers, compose a song for my daughter, make up a bedtime story about a dragon,
         write a birthday greeting for my aunt, draft a polite email to my landlord, help me write a wedding speech,
         can you write a thank-you note, give me a slogan for a bakery, suggest a name for my dog,
         what rhymes with orange, give me a synonym for happy, how do you spell necessary,
         correct the grammar of this sentence, rephrase this more politely, summarise Hamlet in two sentences,
         describe a sunset, four lines of verse about the sea, translate this into German,
         how do you say thank you in Italian, what is the Spanish word for apple,
         translate where is the station to Polish, what does carpe diem mean in English,
         what should I give my father for his birthday, any tips for a job interview, should I get a cat or a dog,
         where should I go on holiday, plan a weekend in Paris, give me three ideas for a rainy afternoon,
         how do I stop procrastinating, I argued with a friend what should I do, I need some advice, suggest a film,
         pros and cons of renting, how can I save money, know any good jokes, say something funny,
         tell me a joke about programmers, give me a riddle, make me laugh, let's play a game, quiz me on geography,
         I feel sad, I'm nervous about my exam, I feel lonely lately, I'm so stressed and exhausted, cheer me up,
         I got promoted and I'm so happy, my dog died, do you like music, what's your opinion on modern art,
         can we just chat, what is 15 percent of 80, what's the square root of 144, how many ounces are in a pound,
         split 90 euros between 4 people, how many seconds are in a week, convert 70 Fahrenheit to Celsius,
         is 91 a prime number, if I have 5 apples and eat 2 how many are left, divide that by 4,
         and what is its population, and what about Spain, when did he die, what else did she write,
         how far is that from London, is it worth visiting, make it funnier, a bit shorter, make it rhyme,
         another one, one more verse, now in French, more formal, explain it more simply, give me an example,
         are you sure, I don't get it, can I make it without eggs, what happened next, how long does that take,
         why is that, what did I just ask]
