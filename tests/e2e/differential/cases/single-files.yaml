---
# Single files are mounted, among them `.env`, which the application appends to.
services:
  app:
    image: busybox
    restart: always
    command: httpd -f -p 8080 -h /config
    ports: ["${PORT}:8080"]
    volumes: [./.env:/data/.env, ./acme.json:/data/acme.json, ./deep/down/page:/config/index.html:ro]
---
report: https://github.com/coollabsio/coolify/issues/6276
prepare: |
  mkdir -p deep/down; echo first >deep/down/page
  echo PORT=8108 >.env; touch acme.json
  chown 33:33 .env acme.json; chmod 600 .env acme.json
use: echo LAST=$EVENT | tee -a /data/.env /data/acme.json
edit: echo second >deep/down/page
page: 8108/
answers: {deploy: first, edit: second}
