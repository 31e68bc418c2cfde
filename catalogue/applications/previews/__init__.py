"""What the previews of applications' changes look at and say."""
