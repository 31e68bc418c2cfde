"""Runs cases side by side, in threads."""

import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextlib import contextmanager

from tests.support.buttons.cases import Case


def next_case(waiting: Sequence[Case], running: Sequence[Case]) -> Case | None:
    """The first case that follows none that has yet to end. Pure."""
    for index, each in enumerate(waiting):
        if not any(map(each.follows, [*running, *waiting[:index]])):
            return each
    return None


@contextmanager
def side_by_side(
    cases: Sequence[Case], play: Callable[[Case], None], count: int
) -> Iterator[Mapping[str, Future[None]]]:
    """The cases' results by name. None starts after the block has ended."""
    results = {each.name: Future[None]() for each in cases}
    waiting, running, changed = list(cases), list[Case](), threading.Condition()

    def take() -> Case | None:
        with changed:
            changed.wait_for(lambda: not waiting or next_case(waiting, running))
            if found := next_case(waiting, running):
                waiting.remove(found)
                running.append(found)
            return found

    def work() -> None:
        while taken := take():
            try:
                play(taken)
                results[taken.name].set_result(None)
            except BaseException as error:
                results[taken.name].set_exception(error)
            with changed:
                running.remove(taken)
                changed.notify_all()

    threads = [threading.Thread(target=work, daemon=True) for _ in range(count)]
    for each in threads:
        each.start()
    try:
        yield results
    finally:
        with changed:
            waiting.clear()
            changed.notify_all()
        for each in threads:
            each.join()
