"""What the previews of the cluster's changes look at and say."""
