"""The programs that run on a standby control node while Muster's services are stopped there."""
