"""Steps that deploy, change and reconcile applications."""
