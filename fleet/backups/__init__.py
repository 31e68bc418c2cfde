"""What a backup holds, where it goes, and when its state needs attention."""
