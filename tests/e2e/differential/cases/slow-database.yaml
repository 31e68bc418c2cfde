---
# The database needs a minute unless it was stopped cleanly. Until then, the application crashes.
services:
  db:
    image: busybox
    restart: always
    stop_signal: SIGTERM
    command: >-
      sh -c 'cd /seeded; rm clean || { echo recovery >>log; sleep 60; };
      trap "touch clean; exit" TERM; httpd -f -p 5432 & wait'
    volumes: [data:/seeded]
  app:
    image: busybox
    restart: always
    command: sh -c 'wget -T 2 -O /tmp/index.html db:5432/log && exec httpd -f -p 8080 -h /tmp'
    ports: ["8103:8080"]
    depends_on: [db]
volumes:
  data:
---
page: 8103/
answers: {deploy: recovery, power-cut: recovery recovery}
