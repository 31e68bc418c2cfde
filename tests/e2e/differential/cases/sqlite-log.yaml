---
# An earlier installation has left a sound database with its -wal file.
# Writing that file again would take the database back to three rows.
services:
  app:
    image: sqlite
    restart: always
    command: httpd -f -p 8080 -h /config
    ports: ["8101:8080"]
    volumes: [./rows:/config/cgi-bin/rows:ro, ./data:/data]
---
prepare: |
  mkdir data
  python3 -c "import os, sqlite3; db = sqlite3.connect('data/db'); db.executescript('''
    pragma journal_mode = wal; create table item(x); pragma wal_checkpoint(truncate);
    insert into item values (1), (2), (3)'''); os._exit(0)"
  test -s data/db-wal
  cat >rows <<'END'
  #!/bin/sh
  echo; sqlite3 /data/db 'select count(*) from item; pragma integrity_check' 2>&1
  END
  chmod +x rows
use: sqlite3 /data/db 'insert into item select zeroblob(200) from generate_series(1, 1000)'
edit: "sed -i 's/always/unless-stopped/' compose.yaml"
page: 8101/cgi-bin/rows
answers: {deploy: 3 ok, restart: 1003 ok, edit: 2003 ok, crash: 3003 ok, power-cut: 4003 ok}
