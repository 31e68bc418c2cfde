---
# A named volume, an anonymous one and the image's own outlive a change of the image.
services:
  app:
    image: busybox
    restart: always
    user: root
    command: httpd -f -p 8080 -h /data
    ports: ["8113:8080"]
    volumes: [named:/seeded, /data]
volumes:
  named:
---
report: https://github.com/containers/podman-compose/issues/101
use: printf x | tee -a /data/index.html /seeded/note /declared/note; rm -rf /seeded/from-image
edit: sed -i s/busybox/sqlite/ compose.yaml
page: 8113/
answers: {deploy: HTTP 404, restart: x, edit: xx, crash: xxx, power-cut: xxxx}
