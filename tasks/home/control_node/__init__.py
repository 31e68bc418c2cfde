"""Make this computer a control node, and give it the site and the settings of another Muster."""
