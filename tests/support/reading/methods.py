"""The methods that the examples do not use, through the probes."""
from .rig import DUTY_HEAD, QUESTION, User, expect, until
from .workstation import LEFT, RIGHT, TEXT


def exams_are_declined_released_and_lost(user: User) -> None:
    probe = user.start(is_probe=True)
    probe.answers("next 100", "timeout")
    declined = user.offered(probe)
    probe.answers("decline")
    released = user.offered(probe)
    probe.answers("accept")
    probe.answers("release fatigue")
    expect.assertEqual([user.count(declined, "ReadDeclined"), user.count(released, "ReadReleased")], [1, 1])
    lost = user.offered(probe)
    probe.answers("accept")
    with user.relay.gap("closed"):
        user.guard.api(DUTY_HEAD).do("take_over", exam=user.exams[lost], reason="trop long")
    probe.answers("event ReadTakenOver")
    until("the loss", lambda: probe.call("check") == "taken_away")
    probe.answers("preliminary " + TEXT, "taken_away")
    probe.answers("unsent", TEXT)
    probe.answers("close", "stopping")
    probe.answers("next", "stopping")
    user.becomes(mode="off")


def refused_text_and_change_outlast_a_restart(user: User) -> None:
    probe = user.start(is_probe=True)
    order = user.offered(probe)
    probe.answers("accept")
    probe.answers("patient", order)
    probe.answers("question", QUESTION)
    probe.answers("check")
    until("a lease", lambda: probe.call("lease") == "yes")
    probe.answers(r"sign {\rtf1 é}", "refused")
    probe.answers("unsent", r"{\rtf1 é}")
    user.change_side(order)
    until("the change", lambda: probe.call("check") == "changed")
    probe.answers("sign " + LEFT, "changed")
    probe.answers("close", "stopping")

    probe = user.launch(is_probe=True)
    probe.answers("next", "held " + order)
    probe.answers("unsent", LEFT)
    probe.answers("sign " + LEFT, "changed")
    probe.answers("acknowledge", "right")
    probe.answers("preliminary Premier avis.")
    probe.answers("unsent", "")
    expect.assertNotIn("unacked_change", user.exam(order)["flags"])
    until("the preliminary report", lambda: user.received(order, "P"))
    probe.answers("sign " + RIGHT)
    user.has_one_report(order, RIGHT)
    probe.answers("addendum Épanchement.")
    expect.assertEqual(user.exam(order)["reports"][-1]["text"], "Épanchement.")


def unfetched_offer_pauses_and_missed_offer_ends_the_duty(user: User) -> None:
    probe = user.start(is_probe=True)
    probe.answers("set_mode rest")
    probe.answers("mode", "rest")
    probe.answers("set_mode free")
    order = user.order()
    user.becomes(mode="away")
    expect.assertEqual(user.count(order, "OfferExpired"), 0)
    probe.answers("next", "offer " + order)
    probe.answers("event OfferExpired")
    probe.answers("accept", "taken_away")
    probe.answers("next", "not_eligible")
    probe.answers("set_mode free")
    probe.answers("next", "offer " + order)
    probe.answers("accept")
    probe.answers("sign " + TEXT)
    user.has_one_report(order, TEXT)
