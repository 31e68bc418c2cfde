"""Authorisation of tool calls: policy rules and persistent approvals."""
