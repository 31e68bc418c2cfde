"""What the owner deploys: Compose applications, the store's entries, and Nomad job files."""
