## Deploying a job

page-deploy-help = Nothing changes until you have seen the plan and approved it.
page-deploy-again-title = Edit and deploy { $job }
page-deploy-operators-only = Only operators can add or change applications and jobs.
page-deploy-file = Job file
page-deploy-source = Source of the file
page-deploy-pasted = Paste or upload
page-deploy-site-jobs = Your site folder
page-deploy-site-help = Muster reads this job file, and the files that it includes, from its folder.
page-deploy-text = Text of the job file
page-deploy-placeholder = Paste a Compose file, or a Nomad job in HCL or JSON.
page-deploy-upload = Upload file
page-deploy-too-large = { $name } is larger than { $size } MiB, the limit for this file.
page-deploy-go-to-line = Go to line { $number }
page-deploy-variables = Variables
page-deploy-expression = A list or map in HCL
page-deploy-secret = Secret
page-deploy-secret-help = Secret: it is not shown again
page-deploy-secret-remove = Remove it
page-deploy-secret-kept = Leave empty to keep it
page-deploy-plan = Show plan
page-deploy-plan-of = Changes to { $job }
page-deploy-plan-new = New job { $job }
page-deploy-no-changes = The job already matches this file.
page-deploy-update_new = new
page-deploy-update_replaced = replaced
page-deploy-update_updated = updated without a restart
page-deploy-update_moved = moved
page-deploy-update_stopped = stopped
page-deploy-now = Deploy
page-deploy-anyway = Deploy and let it wait
page-deploy-open-job = Open job
page-deploy-generate = Generate
page-deploy-reveal = Reveal

## Compose files

page-compose-files = Files beside it
page-compose-files-help = Add .env, and other files that the Compose file reads or mounts. Paths start at its folder.
page-compose-add-file = Add file
page-compose-remove-file = Remove file
page-compose-new-file = New file
page-compose-edit-file = Edit file
page-compose-file-text = Text of { $path }
page-compose-skip-backup = Do not back up { $path }
page-compose-skip-cache = Do not back up { $path } (suggested: a cache)
page-compose-skip-models = Do not back up { $path } (suggested: models)
page-compose-skip-recordings = Do not back up { $path } (suggested: recordings)
page-compose-left-out = Not backed up: { $paths }
page-compose-back-up = Back up { $path } too
page-compose-path = Path of the file
page-compose-choices = Application
page-compose-automatic = Automatic
page-compose-overwrite = Overwrite { $path } with my version
page-compose-memory = Memory to reserve, in MiB
page-compose-port = Publish port { $port } as
page-compose-summary = Summary
page-compose-root = This application can take over its machine, with all the data there. To approve it, you type its name.
page-compose-slow = It has been starting for { $minutes } min, and has not crashed. A first start or an update can take long while it prepares its data. Leave it running.
page-compose-detour = Its address leads to port { $port } of { $service } for now, because the usual port { $guess } shows no page. Many applications do that until you have set them up. The address returns to port { $guess } by itself.
page-compose-containers = Containers
page-container_starting = starting
page-container_healthy = healthy
page-container_unhealthy = unhealthy
page-container_dead = dead
page-container_done = finished
page-action_update-job = Update
page-action_remove-job = Remove
page-parameter_delete-data = Also delete its data. Backups stay
page-compose-open-form = Open the form

## Host volumes

page-host-volumes = Host volumes
page-host-volume-missing = No machine has it
page-host-volume-first = The job cannot start until a machine has its volumes.
page-host-volume-help = Jobs that use the volume { $volume } run on this machine, and keep their data in this folder.
page-parameter_volume = Volume
page-parameter_path = Path
page-parameter_new-name = New name
page-parameter_owner = Owner of the folder
page-action_add-volume = Create volume
page-action_remove-volume = Remove volume

## A job's page

page-musters-jobs = Muster's own jobs
page-no-own-jobs = None of your own jobs runs here.
page-tab_instances = Overview
page-tab_definition = Definition
page-tab_versions = Versions
page-tab_events = Events
page-tab_usage = Usage
page-job-edit = Edit and deploy again
page-job-edit-version = Deploy this version…
page-job-no-source = Nomad has no job file for this version, so this is its JSON of the job.
page-job-version = Version { $number }
page-job-version-current = Current
page-job-version-stable = Stable
page-job-version-stopped = Stopped
page-job-no-versions = The earlier versions were deleted after it had stopped.
page-job-no-events = Nothing has happened lately.
page-job-no-usage = Nothing is running.
page-job-cpu = CPU
page-job-usage-of = { $used } of { $reserved } reserved
