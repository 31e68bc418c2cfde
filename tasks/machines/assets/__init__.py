"""Build the files that PCs boot and install from: kernel, initrd, and a frozen, signed mirror."""
