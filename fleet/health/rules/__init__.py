"""The rules, one file for each subject. Their texts are in `fleet/locales/*/conditions*.ftl`."""
