limit-unknown-reading = { $name } is not a reading that can have a limit.
limit-unknown-reading-remedy = Use one of these: { $readings }.
limit-out-of-range = A limit for { $reading } must be above 0, and at most { $highest }.
limit-unknown-target = { $target } is neither a machine nor a group.
limit-unknown-target-remedy = `muster machine list` shows them. Use all for the whole fleet.
limit-not-set = There is no limit for { $reading } on { $target }.
limit-not-set-remedy = `muster limit list` shows the limits.
