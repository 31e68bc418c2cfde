---
# The application uses the network of a VPN's container, which the edit replaces.
# The VPN has no restart policy: at a boot, Docker would start the two in no fixed order.
services:
  vpn:
    image: busybox
    command: sleep 1d
    ports: ["8117:8080"]
  app:
    image: busybox
    restart: always
    network_mode: service:vpn
    command: sh -c 'echo tunnelled >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'
---
report: https://github.com/coollabsio/coolify/issues/6232
edit: sed -i s/1d/2d/ compose.yaml
page: 8117/
answers: {deploy: tunnelled, power-cut: none}
differences:
  A service has no restart policy:
    vpn: {power-cut: running}
    app: {power-cut: running}
    answer: {power-cut: tunnelled}
