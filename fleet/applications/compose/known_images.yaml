---
# What Muster knows about common images; known_images.py describes the fields.
# The facts were read in their sources. None of these images was run.

- name: AdGuard Home
  repositories: [adguard/adguardhome]
  sources:
    - https://github.com/AdguardTeam/AdGuardHome/blob/master/internal/home/config.go
    - https://github.com/AdguardTeam/AdGuardHome/blob/master/internal/home/home.go
    - https://github.com/AdguardTeam/AdGuardHome/blob/master/docker/Dockerfile
  data: [/opt/adguardhome/conf, /opt/adguardhome/work]
  setup_port: 3000
  port_variable: ADGUARD_HOME_DEFAULT_WEB_PORT

- name: Audiobookshelf
  repositories: [advplyr/audiobookshelf]
  sources: [https://github.com/advplyr/audiobookshelf/blob/master/docker-compose.yml]
  data: [/config, /metadata]
  web_port: 80

- name: Frigate
  repositories: [blakeblackshear/frigate]
  sources:
    - https://github.com/blakeblackshear/frigate/blob/dev/docs/docs/frigate/planning_setup.md
    - https://github.com/blakeblackshear/frigate/blob/dev/docs/docs/frigate/installation.md
  web_port: 8971  # 5000 asks for no password
  memory_mb: 4096
  cpu_level: 3
  data: [/config]
  no_backup: {/media/frigate: recordings}

# Its installer takes the address from the browser, and a variable would override that choice.
- name: Gitea
  repositories: [gitea/gitea]
  sources: [https://github.com/go-gitea/gitea/blob/main/docker/root/etc/s6/gitea/setup]
  web_port: 3000

- name: Home Assistant
  repositories: [home-assistant/home-assistant, homeassistant/home-assistant, linuxserver/homeassistant]
  sources:
    - https://github.com/home-assistant/core/blob/dev/homeassistant/components/http/forwarded.py
    - https://github.com/linuxserver/docker-documentation/blob/master/docs/images/docker-homeassistant.md
    - https://github.com/home-assistant/home-assistant.io/blob/current/source/_includes/installation/container/compose.md
  data: [/config]
  web_port: 8123
  notes: [image-home-assistant-proxy]

- name: Immich
  repositories: [immich-app/immich-server]
  sources:
    - https://github.com/immich-app/immich/blob/main/docs/docs/install/requirements.md
    - https://github.com/immich-app/immich/blob/main/docker/docker-compose.yml
  web_port: 2283
  memory_mb: 4096  # without machine learning

- name: Immich's machine learning
  repositories: [immich-app/immich-machine-learning]
  sources:
    - https://github.com/immich-app/immich/blob/main/docs/docs/install/requirements.md
    - https://github.com/immich-app/immich/blob/main/docker/docker-compose.yml
  memory_mb: 6144
  cpu_level: 2
  no_backup: {/cache: models}

- name: Jellyfin
  repositories: [jellyfin/jellyfin, linuxserver/jellyfin]
  sources:
    - https://github.com/jellyfin/jellyfin.org/blob/master/docs/general/administration/configuration.md
    - https://github.com/linuxserver/docker-documentation/blob/master/docs/images/docker-jellyfin.md
  plain_address: PublishedServerUrl
  web_port: 8096
  no_backup: {/cache: cache}

- name: MariaDB
  repositories: [mariadb, linuxserver/mariadb]
  sources:
    - https://github.com/docker-library/docs/blob/master/mariadb/content.md
    - https://github.com/linuxserver/docker-documentation/blob/master/docs/images/docker-mariadb.md
    - https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb/
  generated: [MARIADB_PASSWORD, MARIADB_ROOT_PASSWORD, MYSQL_PASSWORD, MYSQL_ROOT_PASSWORD]
  database: MariaDB

- name: Mealie
  repositories: [mealie-recipes/mealie]
  sources:
    - https://github.com/mealie-recipes/mealie/blob/mealie-next/docs/docs/documentation/getting-started/installation/sqlite.md
  environment: {BASE_URL: $MUSTER_URL}
  web_port: 9000
  data: [/app/data]

# From 2.35, N8N_WEBHOOK_URL replaces WEBHOOK_URL. The older name still works, in every version.
- name: n8n
  repositories: [n8nio/n8n]
  sources: [https://docs.n8n.io/hosting/configuration/configuration-examples/webhook-url]
  environment: {WEBHOOK_URL: $MUSTER_URL/, N8N_PROXY_HOPS: "1"}
  web_port: 5678

# linuxserver's image documents none of these variables.
- name: Nextcloud
  repositories: [nextcloud]
  sources:
    - https://github.com/nextcloud/docker/blob/master/README.md
    - https://github.com/nextcloud/docker/blob/master/docker-entrypoint.sh
    - https://github.com/nextcloud/docker/blob/master/.examples/docker-compose/insecure/postgres/apache/compose.yaml
  environment:
    APACHE_DISABLE_REWRITE_IP: "1"
    TRUSTED_PROXIES: $MUSTER_PROXY_RANGE
    NEXTCLOUD_TRUSTED_DOMAINS: $MUSTER_HOST
    OVERWRITECLIURL: $MUSTER_URL
  generated: [NEXTCLOUD_ADMIN_PASSWORD]
  notes: [image-nextcloud-cron]

- name: Nextcloud All-in-One
  repositories: [nextcloud/all-in-one, nextcloud-releases/all-in-one]
  sources: [https://github.com/nextcloud/all-in-one/blob/main/Containers/mastercontainer/start.sh]
  refusal: image-nextcloud-all-in-one

- name: Ollama
  repositories: [ollama/ollama]
  sources: [https://github.com/ollama/ollama/blob/main/docs/docker.md]
  no_backup: {/root/.ollama: models}

- name: Open WebUI
  repositories: [open-webui/open-webui]
  sources:
    - https://docs.openwebui.com/getting-started/env-configuration/
    - https://github.com/open-webui/open-webui/blob/main/docker-compose.yaml
  environment: {WEBUI_URL: $MUSTER_URL}
  generated: [WEBUI_SECRET_KEY]
  data: [/app/backend/data]
  web_port: 8080

- name: Paperless-ngx
  repositories: [paperless-ngx/paperless-ngx]
  sources:
    - https://github.com/paperless-ngx/paperless-ngx/blob/main/docs/configuration.md
    - https://github.com/paperless-ngx/paperless-ngx/blob/main/docs/migration-v3.md
  environment: {PAPERLESS_URL: $MUSTER_URL}
  generated: [PAPERLESS_SECRET_KEY, PAPERLESS_ADMIN_PASSWORD]
  cpu_level: 2

- name: Pi-hole
  repositories: [pihole/pihole, pi-hole/pihole]
  sources:
    - https://github.com/pi-hole/docker-pi-hole/blob/master/README.md
    - https://github.com/pi-hole/docs/blob/master/docs/ftldns/configfile.md
  generated: [FTLCONF_webserver_api_password]
  data: [/etc/pihole]
  web_port: 80
  notes: [image-pi-hole-admin, image-pi-hole-pause]

# The others are PostgreSQL with extensions.
- name: PostgreSQL
  repositories: [postgres, immich-app/postgres, pgvector/pgvector, postgis/postgis, paradedb/paradedb]
  sources:
    - https://github.com/docker-library/docs/blob/master/postgres/content.md
    - https://www.postgresql.org/docs/9.5/upgrading.html
  generated: [POSTGRES_PASSWORD]
  database: PostgreSQL

- name: Syncthing
  repositories: [syncthing/syncthing, linuxserver/syncthing]
  sources:
    - https://github.com/syncthing/syncthing/blob/main/README-Docker.md
    - https://github.com/linuxserver/docker-documentation/blob/master/docs/images/docker-syncthing.md
  web_port: 8384
  notes: [image-syncthing-password]

- name: Uptime Kuma
  repositories: [louislam/uptime-kuma]
  sources: [https://github.com/louislam/uptime-kuma/blob/master/compose.yaml]
  web_port: 3001
  data: [/app/data]

- name: Vaultwarden
  repositories: [vaultwarden/server, dani-garcia/vaultwarden]
  sources: [https://github.com/dani-garcia/vaultwarden/blob/main/.env.template]
  environment: {DOMAIN: $MUSTER_URL}

- name: wallabag
  repositories: [wallabag/wallabag]
  sources:
    - https://github.com/wallabag/docker/blob/master/README.md
    - https://github.com/wallabag/docker/blob/master/root/entrypoint.sh
  environment: {SYMFONY__ENV__DOMAIN_NAME: $MUSTER_URL}
  web_port: 80
  data: [/var/www/wallabag/data, /var/www/wallabag/web/assets/images]
  user: [65534, 65534]  # PHP runs as nobody
