"""The common part of Muster's web applications: middleware and problem documents."""
