"""What a finished backup reports."""

from tasks.backups.save import Saved


def test_no_more_is_new_than_was_saved():
    sizes = {"size": 4_100_000, "added": 4_200_000}
    saved = Saved(id="a", repository="/r", is_on_second_disk=True, warnings=(), **sizes)
    assert "4.1 MB, of which 4.1 MB are new" in saved.sentence()
