"""What a control node shows on its own screen."""
