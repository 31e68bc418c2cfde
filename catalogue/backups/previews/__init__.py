"""What the previews of restores and moves look at and say."""
