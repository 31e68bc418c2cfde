---
# Secrets and configs from a file, a variable and inline text, with owners and modes.
services:
  app:
    image: busybox
    restart: always
    command: httpd -f -p 8080 -h /config
    ports: ["8111:8080"]
    environment: {VERSION: first}
    configs: [{source: page, target: /config/index.html}]
    secrets:
      - from-file
      - from-variable
      - {source: from-variable, target: private, uid: "33", gid: "33", mode: 256}  # 0400
configs:
  page: {content: "first $$page of ${TITLE}"}
secrets:
  from-file: {file: ./key.txt}
  from-variable: {environment: TOKEN}
---
report: https://github.com/containers/podman-compose/issues/655
prepare: |
  printf 'TITLE=notes\nTOKEN=first-token\n' >.env
  echo first-key >key.txt; chgrp 33 key.txt; chmod 640 key.txt
edit: sed -i s/first/second/ .env key.txt compose.yaml
page: 8111/
answers: {deploy: first $page of notes, edit: second $page of notes}
