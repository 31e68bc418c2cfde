## Variables

environment-name = { $name } cannot be the name of a variable.
environment-name-remedy = Use letters, digits and underscores, as in TZ or web.TZ.
environment-which-service = Muster cannot tell which service gets the variable { $name }.
environment-which-service-remedy = Write SERVICE.VARIABLE. The services are: { $services }
environment-added = The file has no variable { $name }, so Muster adds it to the service { $service }. { $hint }
environment-near = Did you mean { $name }?
environment-applied = For { $app } to work at its address, Muster sets these variables of the service { $service }: { $values }. Your own value wins: add the variable in the form, or pass --set.
environment-advised = { $app } may not work at { $url } unless { $name } is { $value }. Add that variable in the form, or pass --set { $name }='{ $value }'
environment-commented = { $name } is only a comment, with an example address. If sign-in or links fail, set it to $MUSTER_URL in the form, or pass --set { $name }='$MUSTER_URL'

## Images

image-invalid = The service { $service } has an invalid image name: “{ $image }”.
image-invalid-remedy = { $hint }
image-name-form = Write it like publisher/name:1.0, with the name in lower case.
image-volume-name = Muster renames the volume { $name }. An application that looks for this name through Docker's socket will not find it.
image-plain-address = { $app } gives { $name } to TVs and apps, which need its plain address. Set it to { $url }, and again after a move.
image-home-assistant-proxy = Under an https:// name, Home Assistant answers “400: Bad Request” until you enter { $range } as a trusted proxy in its network settings. Until then, use its machine's address with port 8123.
image-nextcloud-all-in-one = Nextcloud All-in-One cannot run under Muster: it refuses a pinned image and a renamed volume, and its data would be outside the backup.
image-nextcloud-all-in-one-remedy = Use a Compose file with the plain image `nextcloud`.
image-nextcloud-cron = For its background jobs, Nextcloud's makers add a second service with the same image and volumes, and `entrypoint: /cron.sh`.
image-pi-hole-admin = Pi-hole's page is under /admin.
image-pi-hole-pause = Pi-hole writes its database every minute, so each backup briefly pauses it, and with it your home's DNS. The label muster.backup=live avoids that, but the saved query history may then be damaged.
image-syncthing-password = Syncthing's page, on port 8384, has no password until you set one there.

## Databases

database-major = { $service } goes from { $database } { $old } to { $new }, another major version. { $way }
database-maybe-major = { $service } may get another major version of { $database }, because the tag of { $image } does not fix one. { $way }
database-way = { $kind ->
        [MariaDB] A newer one needs MARIADB_AUTO_UPGRADE=1 or mariadb-upgrade. The only safe way back is a backup.
        [converting] This image converts the data at its first start. The only safe way back is a backup.
       *[PostgreSQL] Another major version cannot read the present data. Keep the old one, or move the data with pg_dumpall.
    }
database-goes-back = { $service } goes back from { $database } { $old } to { $new }, another major version. The backup has the data for it, but a data folder outside the backup may not work with it.

## Names

name-changed = { $old } has the same images. { $new } is a second application that starts empty: the data stays with { $old }. To change { $old } instead, keep its name.
name-respelled = An application's name is a part of its address, and can have only a–z, digits and hyphens. So “{ $written }” becomes { $name }. To choose another, use the field Name or --name.
name-unspellable = An application cannot be named “{ $written }”: its name is a part of its address, and can have only a–z, digits and hyphens.
name-unspellable-remedy = Choose one in the field Name, or with --name, such as { $name }.

## The form

approved-file-gone = Muster no longer has the file of that deployment.
approved-file-gone-remedy = Paste it again under “Add an application”.
