change-needs-force = Nothing was started. { $loss }
change-needs-force-remedy =
    { $source ->
        [api] To accept that, send the arguments of a new preview, or use `force` if the route has it.
       *[other] Run the command at a terminal without --yes and confirm it there, or add --force.
    }
change-wrong-name = Nothing was started: this cannot be undone, and was not confirmed.
change-wrong-name-remedy = To confirm it, type “{ $name }” exactly.
change-unknown-key = There is no key '{ $name }'.
change-unknown-key-remedy = See: muster key list
change-configured-key = The key { $name } is defined in the settings.
change-configured-key-remedy = Remove its digest from MUSTER_AGENT_KEYS and restart the agent.
change-outdated = Nothing was changed, because the preview is out of date.
change-outdated-remedy = Ask again to see a new one.
change-only-now = This cannot be scheduled.
change-only-now-remedy = Ask again without a time.
change-not-needed = { $reason }
change-nothing = Nothing changed.
