---
# A game server needs 40 seconds to save its world. A second signal makes it quit without saving.
services:
  app:
    image: busybox
    restart: always
    stop_signal: SIGINT
    stop_grace_period: 2m
    command: >-
      sh -c 'trap : INT; httpd -f -p 8080 -h /seeded & wait;
      sleep 40 & wait $$! && echo saved >>/seeded/index.html'
    ports: ["8116:8080"]
    volumes: [world:/seeded]
volumes:
  world:
---
report: https://github.com/coollabsio/coolify/issues/5620
edit: sed -i s/2m/3m/ compose.yaml
page: 8116/
answers: {deploy: HTTP 404, restart: saved, edit: saved saved}
