"""Scenarios for the examples, in which the federation stays healthy."""
import time

from .rig import DUTY_HEAD, User, expect, until

TEXT, LEFT, RIGHT = "Pas de fracture.", "Gauche normale.", "Droite normale."
LEASE_SECONDS = 60  # of a P1


def gap_while_idle(user: User, kind: str, seconds: int) -> None:
    example = user.start()
    with user.relay.gap(kind):
        order = user.order()
        time.sleep(seconds)
    example.shows(order)
    example.signs(TEXT)
    user.goes_on(example, order, TEXT)


def gap_while_reading(user: User, kind: str, seconds: int) -> None:
    example, order = user.holding()
    with user.relay.gap(kind):
        time.sleep(seconds)
        if seconds > LEASE_SECONDS:
            user.wait_for(order, "READY")
    user.wait_for(order, "READING")  # the library has accepted it again
    example.signs(TEXT)
    user.goes_on(example, order, TEXT)
    expect.assertEqual(user.count(order, "LeaseExpired"), int(seconds > LEASE_SECONDS))


def signature_waits_for_longer_than_the_lease(user: User) -> None:
    example, order = user.holding()
    with user.relay.gap("late"):
        example.submits(TEXT)
        user.wait_for(order, "READY")
    example.prints(r"Signed\.")
    user.goes_on(example, order, TEXT)


def callback_blocks_for_three_leases(user: User) -> None:
    example, order = user.holding()
    user.becomes(lease_ms=str(LEASE_SECONDS * 1000))
    time.sleep(3 * LEASE_SECONDS)
    example.signs(TEXT)
    user.goes_on(example, order, TEXT)
    expect.assertEqual(user.count(order, "ReadOffered"), 1)


def client_is_killed_while_reading(user: User) -> None:
    example, order = user.holding()
    example.kill()
    example = user.launch()
    example.shows(order)
    example.signs(TEXT)
    user.goes_on(example, order, TEXT)
    expect.assertEqual(user.count(order, "ReadOffered"), 1)


def client_is_killed_after_signing_in_a_gap(user: User) -> None:
    example, order = user.holding()
    with user.relay.gap("closed"):
        example.submits(TEXT)
        saved, = until("the text on disk", user.saved_texts)
        expect.assertEqual(saved.stat().st_mode & 0o077, 0)
        content = saved.read_bytes()
        example.kill()
    example = user.launch()
    user.goes_on(example, order, TEXT)
    example.kill()
    saved.write_bytes(content[:20])
    user.launch().prints("this signed text cannot be read")
    saved.write_bytes(content)  # as if the client had died just before the answer
    user.goes_on(user.launch(), order, TEXT)


def side_changes_before_the_signature(user: User) -> None:
    example, order = user.holding()
    user.change_side(order)
    time.sleep(3)  # on a slow machine, this becomes the next scenario
    example.submits(LEFT)
    example.prints("the request has changed: side")
    example.acknowledges(order, "right")
    example.signs(RIGHT)
    user.goes_on(example, order, RIGHT, late=None)


def side_change_overtakes_the_signature(user: User) -> None:
    example, order = user.holding()
    with user.relay.gap("late"):
        example.submits(LEFT)
        until("the signature to be on its way", user.saved_texts)
        user.change_side(order)
    example.prints("the request has changed: side")
    example.acknowledges(order, "right")
    example.signs(RIGHT)
    user.goes_on(example, order, RIGHT, late=(LEFT,))
    expect.assertNotIn(b"DEMANDE_MODIFIEE", user.received(order, "F")[0])


def exam_is_taken_away(user: User, colleague: User) -> None:
    example, order = user.holding()
    user.guard.api(DUTY_HEAD).do("take_over", exam=user.exams[order], reason="trop long")
    other = colleague.start()
    other.shows(order)
    example.submits(LEFT)
    example.prints("no longer yours.*late report")
    other.signs(TEXT)
    user.guard.api(DUTY_HEAD).do("set_away", reader=str(colleague.person), reason="repos")
    user.goes_on(example, order, TEXT, late=(LEFT,))


def supervised_reader_needs_a_countersignature(resident: User, colleague: User) -> None:
    example = resident.start()
    for _ in range(2):
        order = resident.order()
        example.shows(order)
        example.submits(TEXT)
        example.prints("stored as preliminary")
        until("the preliminary report", lambda: resident.received(order, "P"))
        expect.assertNotIn("Type `", example.log.read_text("utf-8").rpartition("preliminary")[2])
        colleague.reads_and_leaves(order, "Accord.")
        example.shows(order)
        example.submits(TEXT)
        example.prints("stored as preliminary")
        colleague.reads_and_leaves(order, TEXT, "countersign")
        resident.has_one_report(order, TEXT)


def reader_is_taken_off_duty(user: User) -> None:
    example, order = user.holding()
    example.signs(TEXT)
    user.guard.api(DUTY_HEAD).do("set_away", reader=str(user.person), reason="repos")
    example.prints("off duty: the duty head")
    example.exits(1)
    for _ in range(2):
        restarted = user.launch()
        restarted.prints("off duty: the duty head")
        restarted.exits(1)
    user.goes_on(user.start(arguments=("--back",)), order, TEXT)


def second_login_prevails(user: User) -> None:
    first = user.start()
    second = user.log_in_elsewhere()
    first.prints("another client has taken over")
    first.exits(1)
    order = user.order()
    second.shows(order)
    second.signs(TEXT)
    user.goes_on(second, order, TEXT)


def second_copy_prevails(user: User) -> None:
    first = user.start()
    second = user.start()
    first.prints("another client has taken over")
    order = user.order()
    second.shows(order)
    second.signs(TEXT)
    user.goes_on(second, order, TEXT)


def second_login_during_a_gap_prevails(user: User) -> None:
    first = user.start()
    with user.relay.gap("closed"):
        second, order = user.log_in_elsewhere(), user.order()
        second.shows(order)
    first.prints("another client has taken over")
    second.signs(TEXT)
    user.goes_on(second, order, TEXT)


def revoked_key_ends_the_client(user: User) -> None:
    example = user.start()
    with user.guard.one_at_a_time:
        user.guard.vigie("directory", "retire", str(user.person), patience=50)
    example.prints("revoked|unknown")
    example.exits(1)
