---
# A new version mounts two more folders. Only one of them exists.
services:
  app:
    image: busybox
    restart: on-failure
    user: 1000:1000
    command: sh -c 'echo logged >/data/logs/index.html; exec httpd -f -p 8080 -h /data'
    ports: ["8105:8080"]
    volumes: [./state:/data/state]
---
report: https://github.com/getumbrel/umbrel-apps/issues/346
prepare: install -d -o 1000 -g 1000 state
use: echo $EVENT >>/data/state/history
edit: |
  install -d -o 1000 -g 1000 logs
  sed -i 's|/data/state|&, ./logs:/data/logs, ./cache:/data/cache|' compose.yaml
page: 8105/logs/
answers: {deploy: HTTP 404, edit: logged}
differences:
  A mounted folder is missing:
    app:/data/cache: {edit: "drwxr-xr-x 1000:1000"}
