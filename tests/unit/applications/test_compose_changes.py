"""What the plan of a repeated deployment says."""

from fleet.applications.changes import differences, kept_options
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.applications.records import Version


def application(**services):
    return Application(name="shop", config={"services": services})


def test_each_changed_key_is_named_without_values_that_may_be_secret():
    port = {"published": "80", "target": 8080}
    old = {"image": "a:1", "command": "-p old", "environment": {"PIN": "1", "TZ": ""}}
    new = {"image": "a:2", "command": "-p new", "environment": {"PIN": "2"}, "ports": [port]}
    assert [
        "Removed: services.db",
        "Changed: services.web.command",
        "Changed: services.web.environment.PIN",
        "Removed: services.web.environment.TZ",
        "Changed: services.web.image: a:1 → a:2",
        "Changed: services.web.ports: – → 80:8080",
        "Reserved memory: 512 → 256 MiB",
    ] == [x.to("en") for x in differences(application(web=old, db={}), application(web=new))]


def test_the_options_that_stay_are_named_without_secrets():
    chosen = application().model_copy(update={"memory": 99, "moved_ports": {80: 81}})
    variables = 'DIR = "/mnt/a"\nPIN = "4711"\nTAG = "1"\n'
    old = JobFile(text="", variables=variables, marked=("PIN",), application=chosen)
    new = old.with_values({"TAG": "2"})
    assert [
        "Kept from earlier deployments: --set DIR=/mnt/a --set PIN=*** --port 80=81 --memory 99"
    ] == [each.to("en") for each in kept_options(Version(file=old), Version(file=new))]


def test_the_digest_of_an_approval_of_0_5_0_still_matches():
    stored = '{"name":"a","config":{},"files":{},"machine":"","memory":0,"moved_ports":{}}'
    assert stored == JobFile(text="", application=Application.model_validate_json(stored)).content
