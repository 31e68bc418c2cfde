---
# Only hooks with the executable bit run. The edit changes nothing but modes.
services:
  app:
    image: busybox
    restart: always
    entrypoint: /config/start
    ports: ["8109:8080"]
    volumes: [./scripts:/config:ro]
---
report: https://github.com/portainer/portainer/issues/12914
prepare: |
  mkdir -p scripts/hooks; cd scripts
  printf '#!/bin/sh\nrun-parts /config/hooks >/tmp/index.html; exec httpd -f -p 8080 -h /tmp' >start
  printf '#!/bin/sh\nbasename $0' | tee hooks/one hooks/two
  chmod +x start hooks/one
edit: chmod -x scripts/hooks/one; chmod +x scripts/hooks/two
page: 8109/
answers: {deploy: one, crash: two}
differences:
  A deployment restarts all containers:
    answer: {edit: two, crash: null}
    app:/tmp/index.html: {edit: "-rw-r--r-- 33:33 two", crash: null}
