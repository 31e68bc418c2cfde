---
# The owner uses the original database once more, deletes a file, and deploys again.
services:
  app:
    image: sqlite
    restart: always
    command: httpd -f -p 8080 -h /config
    ports: ["8102:8080"]
    volumes: [./rows:/config/cgi-bin/rows:ro, ./data:/data]
---
prepare: |
  mkdir data
  python3 -c "import sqlite3; sqlite3.connect('data/db').executescript('create table item(x)')"
  echo old >data/old.conf
  echo private >data/key; chmod 600 data/key
  cat >rows <<'END'
  #!/bin/sh
  echo; sqlite3 /data/db 'select count(*) from item; pragma integrity_check' 2>&1
  END
  chmod +x rows
use: sqlite3 /data/db 'insert into item select zeroblob(200) from generate_series(1, 1000)'
edit: |
  python3 -c "import sqlite3; sqlite3.connect('data/db').executescript('insert into item values (1)')"
  rm data/old.conf
page: 8102/cgi-bin/rows
answers: {deploy: 0 ok, restart: 1000 ok, edit: 2001 ok, crash: 3001 ok, power-cut: 4001 ok}
differences:
  Both sides change a file:
    answer: {edit: 2000 ok, crash: 3000 ok, power-cut: 4000 ok}
