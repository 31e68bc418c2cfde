"""The worker's shortcut gives the same variables as Prefect."""

from prefect.settings import PREFECT_API_URL, Settings

from runtime.prefect.worker import remember_environment


def test_settings_are_converted_once_until_they_change(monkeypatch):
    convert, calls = Settings.to_environment_variables, []

    def counted(settings, **options):
        calls.append(settings)
        return convert(settings, **options)

    monkeypatch.setattr(Settings, "to_environment_variables", counted)
    remember_environment()
    first = Settings()
    second = first.copy_with_update({PREFECT_API_URL: "http://127.0.0.1:1/api"})
    for each in (first, first, second):
        found = each.to_environment_variables(exclude_unset=True)
        assert convert(each, exclude_unset=True) == found
        found.clear()
    assert [first, second] == calls
