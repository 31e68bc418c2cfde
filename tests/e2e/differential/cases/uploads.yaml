---
# The application adds, changes and deletes files in a folder that came with examples.
services:
  app:
    image: busybox
    restart: unless-stopped
    command: httpd -f -p 8080 -h /data
    ports: ["8106:8080"]
    volumes: [./storage:/data]
---
report: https://github.com/Dokploy/dokploy/issues/254
prepare: |
  mkdir -p storage/examples storage/empty; cd storage
  echo first | tee index.html examples/one theme.css diary 'Grüße $1.txt' secret
  chown -R 33:33 .
use: |
  cd /data; rm -rf examples; chmod 600 secret
  mkdir $EVENT; echo uploaded >$EVENT/photo; echo used >index.html
edit: echo second | tee storage/theme.css storage/added.css; rm storage/diary
page: 8106/
answers: {deploy: first, restart: used}
differences:
  The service's user is locked out of a file:
    app:/data/added.css: {edit: "-rw-r--r-- 33:33 second"}
  You delete a data file:
    app:/data/diary: {edit: "-rw-r--r-- 33:33 first"}
