needs-you = { $count ->
        [0] { $muted ->
            [0] Nothing needs you.
            [one] 1 condition is muted. Nothing else needs you.
           *[other] { $muted } conditions are muted. Nothing else needs you.
        }
        [one] 1 thing needs you{ needs-you-also-muted }:
       *[other] { $count } things need you{ needs-you-also-muted }:
    }
needs-you-also-muted = { $muted ->
        [0] { "" }
       *[other] { " " }({ $muted } more muted)
    }
needs-you-only-muted = Muted conditions: { $muted }.
needs-you-since = { $text } (began { $ago }).
needs-you-muted = muted until { $until }
needs-you-unknown = I cannot tell what needs you. { $error }

operation-dismiss = Dismiss { $count ->
        [0] the failed requests
        [one] a failed request
       *[other] { $count } failed requests
    }
silencing-done-dismiss = { $count ->
        [one] The failed request is
       *[other] { $count } failed requests are
    } dismissed.
operation-mute = Mute { $names } until { $until }
silencing-done-mute = { $names } is muted until { $until }.
operation-unmute = Unmute { $names }
silencing-done-unmute = No longer muted: { $names }.
silencing-no-request = There is no such failed request.
silencing-no-request-remedy = Other conditions end when their cause is gone. You can mute them.
silencing-nothing-named = Name a machine or a condition, as in “mute the disk warning”.
silencing-no-mute = Nothing like that is muted.
silencing-no-condition = No condition matches “{ $words }”.
silencing-no-condition-remedy = Ask “what needs me” to see them.
silencing-several = Several conditions match: { $names }.
silencing-several-remedy = Name the machine or use another word, or press the button on the overview.
silencing-until-unclear = “{ $text }” is no time within the next year.
silencing-until-unclear-remedy = Say “for 2 hours”, “for a week” or “until tomorrow at 8”.
# The words before a duration or an end.
silencing-until-words = until, till, for
# Endings of compound words, and other words for those in conditions.
silencing-endings = warnings, warning
silencing-synonyms = storage=disk, drive=disk, ram=memory, temperature=°c, heat=°c

limits-from = { $reading } { $value } { $side ->
        [low] or less
       *[high] or more
    } on { $target }
operation-set-limit = Warn at { limits-from }
limits-set = From the next check on, I warn you at { limits-from }.
operation-remove-limit = Remove the limit for { $reading } on { $target }
limits-removed = The limit for { $reading } on { $target } is removed.
limits-default = By default, I warn at { $disk_used } % of a disk, { $memory_used } % of the memory and { $temperature } °C.
limits-none = You have set no limit. Say, for example, “warn me above 70 % disk”.
# Other words for the readings' names.
limits-readings = disks=disk_used, storage=disk_used, ram=memory_used, degrees=temperature, heat=temperature
