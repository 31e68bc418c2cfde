---
# A one-off container prepares the data and exits. Nothing has a restart policy.
services:
  migrate:
    image: busybox
    command: sh -c 'printf x >>/seeded/index.html'
    volumes: [data:/seeded]
  app:
    image: busybox
    command: httpd -f -p 8080 -h /seeded
    ports: ["8115:8080"]
    volumes: [data:/seeded]
    depends_on:
      migrate: {condition: service_completed_successfully}
volumes:
  data:
---
report: https://github.com/coollabsio/coolify/issues/4976
edit: sed -i 's/printf x/printf y/' compose.yaml
page: 8115/
answers: {deploy: x, restart: xx, edit: xxy, crash: none}
differences:
  A service has no restart policy:
    app: {crash: running}
    answer: {crash: xxy}
