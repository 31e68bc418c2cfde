---
argument_specs:
  main:
    short_description: Stores backups over SFTP, for a key that gives no shell
    options:
      backup_target_key:
        description: The public SSH key that may read and write the backups.
        type: str
      backup_target_folder:
        description: The folder that the key is confined to. Only root may write to its parents.
        type: path
