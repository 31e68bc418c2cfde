## An approved call does not succeed

call-failed = It failed: { $reason }
call-not-run = Not run: { $reason }
call-changed = This action has changed since it was approved.
call-costs-more = This would now cost more than its preview said.
call-costs-more-remedy = Ask anew.
call-target-gone = The target of this approval no longer exists.
call-target-gone-remedy = Ask anew.
call-unavailable = This command is not available now.
call-unavailable-remedy = Check that Prefect is running, and try again in half a minute.

## The clock

time-now = It is { $time } { $zone } on { $day }.
