---
# The owner has prepared an empty, private folder for the service's user.
services:
  app:
    image: busybox
    restart: always
    user: 1000:1000
    command: sh -ec 'echo written >/config/index.html; exec httpd -f -p 8080 -h /config'
    ports: ["8104:8080"]
    volumes: [./config:/config]
---
prepare: mkdir -m 700 config; chown 1000:1000 config
use: echo $EVENT >>/config/settings
edit: chmod 2750 config; chgrp 100 config
page: 8104/
answers: {deploy: written}
