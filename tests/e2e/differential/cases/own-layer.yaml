---
# The application keeps data outside any volume. The edit changes only its neighbour.
services:
  app:
    image: busybox
    restart: always
    command: httpd -f -p 8080 -h /tmp
    ports: ["8112:8080"]
  neighbour:
    image: busybox
    restart: always
    command: sh -c 'touch /tmp/first; exec sleep 1d'
---
report: https://github.com/containers/podman-compose/issues/677
use: printf x >>/tmp/index.html
edit: sed -i s/first/second/ compose.yaml
page: 8112/
answers: {deploy: HTTP 404, restart: x, edit: xx, crash: xxx, power-cut: xxxx}
