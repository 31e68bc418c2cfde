---
# A service gets another name, and keeps its port and its volume. Others use its container's name.
services:
  old:
    image: busybox
    restart: always
    container_name: store
    command: sh -c 'touch /seeded/old; echo old >/seeded/index.html; exec httpd -f -p 5432 -h /seeded'
    ports: ["8214:5432"]
    volumes: [data:/seeded]
  app:
    image: busybox
    restart: always
    command: nc -ll -p 8080 -e nc store 5432
    ports: ["8114:8080"]
volumes:
  data:
---
report: https://github.com/portainer/portainer/issues/8181
edit: sed -i s/old/new/g compose.yaml
page: 8114/
answers: {deploy: old, edit: new}
