---
# In a read-only folder, files come and go, a link moves, and a file and a folder swap kinds.
services:
  app:
    image: busybox
    restart: always
    command: httpd -f -p 8080 -h /config
    ports: ["8107:8080"]
    volumes: [./site:/config:ro]
---
report: https://github.com/portainer/portainer/issues/13046
prepare: |
  mkdir -p site/v1 site/news; cd site
  echo first | tee v1/index.html news/today about
  ln -s v1 current
edit: |
  cd site; rm -r v1 news about; mkdir v2 about
  echo second | tee v2/index.html news about/team
  ln -sfn v2 current
page: 8107/current/
answers: {deploy: first, edit: second}
