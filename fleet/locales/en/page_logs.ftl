page-logs_reveal = Reveal passwords
page-logs_hide = Hide passwords
page-logs_revealed = The audit log records that you have seen this. New lines appear when you hide the passwords again.
page-logs_denied = Your key does not read logs.
page-logs_of-viewer = A viewer's access to logs
page-logs_reads = Reads logs, which can show passwords
page-logs_reads-not = Does not read logs
