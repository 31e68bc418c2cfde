"""The fixtures of test_mission_control.py and test_page_*.py."""

from tests.support.page_site import browser, open_page, page, site

__all__ = ["browser", "open_page", "page", "site"]
