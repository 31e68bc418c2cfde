---
# Dollar signs from three sources are neither expanded nor doubled, however often it is deployed.
services:
  app:
    image: busybox
    restart: always
    command: sh -c 'echo "$$INLINE $$DOTENV $$FILE" >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'
    ports: ["8110:8080"]
    env_file: app.env
    environment: {INLINE: $$2a$$HOME, DOTENV: "${HASH}"}
---
report: https://github.com/IceWhaleTech/CasaOS/issues/2170
prepare: |
  echo "HASH='\$2b\${x}#ä'" >.env
  echo "FILE='\$\$one'" >app.env
edit: sed -i s/one/two/ app.env
page: 8110/
answers:
  deploy: $2a$HOME $2b${x}#ä $$one
  edit: $2a$HOME $2b${x}#ä $$two
