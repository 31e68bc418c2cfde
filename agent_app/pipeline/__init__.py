"""The pipecat pipeline that answers typed and spoken turns."""
