"""Scenarios that break a centre. Each has its own federation, with a reader for each language."""
import contextlib

from federation.cut import wait_for_state

from .rig import Guard, Program, User, expect, until
from .workstation import LEFT, RIGHT, TEXT

Readings = list[tuple[User, Program, str]]


def hold_exams(guard: Guard, **options: bool) -> Readings:
    return [(user, *user.holding(**options)) for user in guard.users]


def sign_and_go_on(readings: Readings) -> None:
    for _, example, _ in readings:
        example.submits(TEXT)
    for user, example, order in readings:
        example.prints(r"Signed\.|stored at this centre")  # the latter during a long election
        user.goes_on(example, order, TEXT)
        user.becomes(site=user.guard.home)


def cut_off(guard: Guard) -> None:
    guard.cut(guard.home)
    until("the cut to be noticed", lambda: not guard.is_ready(guard.home))


def node_is_killed(guard: Guard) -> None:
    readings = hold_exams(guard)
    guard.kill9(guard.home)
    sign_and_go_on(readings)


def whole_centre_is_killed(guard: Guard) -> None:
    readings = hold_exams(guard)
    guard.kill9(guard.home, "board-" + guard.home)
    sign_and_go_on(readings)


def silent_centre_gets_the_signature_late(guard: Guard) -> None:
    readings = hold_exams(guard)
    with contextlib.ExitStack() as gaps:
        for user in guard.users:
            gaps.enter_context(user.relay.gap("late"))
        sign_and_go_on(readings)
    for user, example, order in readings * 2:
        user.goes_on(example, order, TEXT)


def centre_has_no_service_while_another_has(guard: Guard) -> None:
    readings = hold_exams(guard)
    cut_off(guard)
    sign_and_go_on(readings)
    guard.heal()
    until("the return", lambda: guard.is_ready(guard.home))
    for user, example, order in readings * 2:
        user.goes_on(example, order, TEXT)


def stored_text_is_refused_after_the_return(guard: Guard) -> None:
    readings = hold_exams(guard, only_home=True)
    cut_off(guard)
    for user, example, order in readings:
        user.change_side(order)
        example.submits(LEFT)
    for _, example, _ in readings:
        example.prints("stored at this centre.*phone the hospital")
    guard.heal()
    for user, example, order in readings:
        example.acknowledges(order, "right")
        expect.assertEqual([path.read_text("utf-8") for path in user.saved_texts("unsent")], [LEFT])
        until("the later answer", lambda: "NOT SENT" in example.log.read_text("utf-8"))
        example.signs(RIGHT)
        user.goes_on(example, order, RIGHT, late=(LEFT,))


def centre_works_alone_and_returns(guard: Guard) -> None:
    readings = hold_exams(guard, only_home=True)
    cut_off(guard)
    wait_for_state(guard, guard.home, "open")
    local, held = {}, {}
    for user, example, _ in readings:
        example.submits(TEXT)
        example.prints("stored at this centre.*phone the hospital")
        local[user] = user.order(guard.home)
        example.shows(local[user])
        example.signs("Lu sur place.")
        example.prints("goes out as preliminary")
        until("the preliminary report", lambda: user.received(local[user], "P"))
        held[user] = user.order(guard.home)
        example.shows(held[user])
        example.kill()
        user.launch(only_home=True).shows(held[user])
    guard.heal()
    wait_for_state(guard, guard.home, "returning", "closed")
    for user in guard.users:
        user.programs[-1].signs("Lu pendant le retour.")
    wait_for_state(guard, guard.home, "closed")
    for user, _, order in readings:
        user.goes_on(user.programs[-1], order, TEXT)
        user.has_one_report(local[user], "Lu sur place.")
        user.has_one_report(held[user], "Lu pendant le retour.")
