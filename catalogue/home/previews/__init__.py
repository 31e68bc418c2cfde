"""What the previews of Muster's own changes look at and say."""
