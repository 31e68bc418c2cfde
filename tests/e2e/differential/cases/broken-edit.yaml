---
# The edit breaks a service that the application and its database do not need.
services:
  app:
    image: busybox
    restart: always
    command: sh -c 'echo working >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'
    ports: ["8118:8080"]
    depends_on:
      db: {condition: service_healthy}
  db:
    image: busybox
    restart: always
    command: httpd -f -p 5432
    healthcheck: {test: nc localhost 5432, interval: 20s}
  search:
    image: busybox
    restart: always
    command: sleep 1d
---
edit: sed -i s/sleep/mistyped/ compose.yaml
fails: [edit]
page: 8118/
answers: {deploy: working}
