page-run-finishing = This run is being cancelled. The change on { $machines } cannot be stopped safely, so it finishes first.
page-stop-waiting = Stop waiting
