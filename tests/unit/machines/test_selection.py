"""Which machines a selection means."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from fleet.machines.selection import select
from standalone.base.errors import MusterError
from tests.unit.machines.test_inventory_view import machine

FLEET = [
    machine("lab-2", labels={"classroom": "", "rack": "attic"}),
    machine("lab-1", labels={"classroom": ""}),
    machine("db-1"),
    machine("new", labels={"classroom": ""}, address=None),
]
TERMS = {
    "all": {"db-1", "lab-1", "lab-2"},
    "machines": {"db-1", "lab-1", "lab-2"},
    "Classroom": {"lab-1", "lab-2"},
    "rack=attic": {"lab-2"},
    "rack_attic": {"lab-2"},
    "LAB_01": {"lab-1"},
    FLEET[2].id: {"db-1"},
}


@settings(derandomize=True, deadline=None)
@given(
    st.lists(st.tuples(st.sampled_from(["", "!", "! "]), st.sampled_from([*TERMS])), max_size=4),
    st.sampled_from([",", " ", ", "]),
)
def test_a_selection_is_its_terms_minus_its_exceptions_in_any_order(terms, separator):
    text = separator.join(sign + term for sign, term in terms)
    expected = {name for sign, term in terms if not sign for name in TERMS[term]}
    expected -= {name for sign, term in terms if sign for name in TERMS[term]}
    if expected:
        assert sorted(expected) == [each.name for each in select(text, FLEET)]
    else:
        with pytest.raises(MusterError, match="No machine is selected"):
            select(text, FLEET)


@pytest.mark.parametrize(
    ("selection", "exclude", "error"),
    [
        ("clasroom", "", "Did you mean classroom"),
        ("all", "bd-1", "no machine or group 'bd-1'"),
        ("lab-1*", "", "no machine or group"),
        ("all,!", "", "no machine or group"),
        ("new", "", "has not joined"),
        ("lab-1", "classroom", "No machine is selected"),
    ],
)
def test_a_mistake_selects_nothing(selection, exclude, error):
    with pytest.raises(MusterError, match=error):
        select(selection, FLEET, exclude)


@pytest.mark.parametrize("fleet", [[], [each for each in FLEET if not each.can_be_managed]])
def test_a_new_home_is_told_to_add_a_machine(fleet):
    with pytest.raises(MusterError, match="No machine has joined"):
        select("all", fleet)
