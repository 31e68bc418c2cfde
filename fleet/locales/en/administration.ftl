admin-title-save_snapshot = Save conversations and memory as the snapshot { $name }, replacing any of that name
admin-title-load_snapshot = { $count ->
    [0] Replace conversations and memory with the snapshot { $name }
   *[other] Replace conversations and memory with the snapshot { $name }, which changes those of { $people }
  }
admin-title-delete_snapshot = Delete the snapshot { $name }
admin-title-set_debug =
    { $enabled ->
        [1] Turn debug mode on
       *[0] Turn debug mode off
    }
admin-title-test_notifications = Send a test notification
admin-title-rename_machine = Rename { $machine } to { $name }
operation-rename-machine = { admin-title-rename_machine }
admin-snapshots =
    { $count ->
        [0] There are no snapshots.
        [one] There is one snapshot:
       *[other] There are { $count } snapshots:
    }
admin-no-snapshot = There is no snapshot { $name }.
admin-no-snapshot-remedy = Say “list the snapshots” to see their names.
admin-saved = Saved the snapshot { $name }.
admin-loaded = Loaded the snapshot { $name }. The previous state is saved as { $before }.
admin-load-lost_messages = { $count ->
    [one] 1 message lost
   *[other] { $count } messages lost
  }
admin-load-lost_memories = { $count ->
    [one] 1 memory lost
   *[other] { $count } memories lost
  }
admin-load-returning_messages = { $count ->
    [one] 1 earlier message back
   *[other] { $count } earlier messages back
  }
admin-load-returning_memories = { $count ->
    [one] 1 earlier memory back
   *[other] { $count } earlier memories back
  }
admin-load-preview = { $count ->
    [0] Nobody's messages or memories change.
   *[other] Muster tells each of them, except whoever loads it. The present state is saved as a snapshot first. Lists, reminders and letters stay.
  }
admin-load-others = Nothing was loaded, because it would change other people's data. { $what }
admin-load-others-remedy = To load it anyway, repeat the request with "people": [{ $people }]. They are then told.
admin-load-notice = { $who } has set the conversations and memories back to the snapshot “{ $name }”. { $what } Lists and reminders are unchanged. The owner can reverse this by loading the snapshot { $before }.
admin-deleted = Deleted the snapshot { $name }.
admin-debug =
    { $enabled ->
        [1] Debug mode is on.
       *[0] Debug mode is off.
    }
admin-keys =
    { $count ->
        [0] There are no keys.
        [one] There is one key:
       *[other] There are { $count } keys:
    }
admin-revoked = Revoked the key { $name }.
admin-not-notified = These refused it or did not answer: { $targets }.
admin-notified =
    { $count ->
        [0] No notifications are configured. Add a target on the page, under Settings.
       *[other] The test notification reached { $delivered } of { $count } services.
    }
admin-renamed = { $machine } is now called { $name }. Say “provision { $name }” to change its hostname too.
admin-schedules-stay = These schedules were made with it, and keep running until you cancel them under Activity, Schedules:
admin-schedules-unknown = Muster cannot read the schedules now. Any that were made with this key keep running; see Activity, Schedules.
