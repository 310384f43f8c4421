"""An exhaustive model of a centre that works alone (ops/docs/decisions/0013-local-waiting-room.md).

One order, one hospital, one node that can open a local room, and the shared room as one atomic log.
The network has no variable: every step that needs it may be put off for ever, which covers every cut.
The mode is `open` while the centre cannot commit and `returning` while it can, and may change at any step.
`Model.moves` lists the steps from a state, and `violation` states the properties.
"""
from collections import namedtuple

RULES = {
    "single_entry": "a local report is final only if the hospital has no other entry node",
    "known_order": "and the shared copy does not have the order, in any state",
    "in_doubt": "and the node has no proposal of unknown outcome for it",
    "restart_doubts_all": "a node that restarts without a stored list of orders in doubt doubts every order",
    "copy_index": "and so does a node whose shared copy restarts behind the index stored with that list",
    "list_dropped": "the stored list is deleted before the node proposes again",
    "messages_follow": "during the return, messages about a local exam still go to the local room",
    "stored_applied": "a local exam made from the shared copy takes the stored messages about it",
    "stored_first": "a newer message waits behind the stored messages about its order",
    "replay_before_import": "an exam is imported after the stored messages about it are replayed",
    "replay_conflict": "a stored change does not overwrite one made at another centre; it opens a task",
    "mark": "an exam is marked as moved, on disk, before its import is proposed",
    "mark_ends_final": "what is signed on a marked exam is preliminary",
    "mark_ends_delivery": "the local room does not send the versions that were signed before the mark",
    "remove_after_import": "an exam is removed locally only after the node has applied its import",
    "remove_unchanged": "and only if it has not changed since",
    "revision": "the shared room ignores an import that is not newer than the last one",
    "newer_import": "and applies one that is newer",
    "import_changes": "every import carries the hospital's messages, also that of a finished exam",
    "import_conflict": "an import does not overwrite a change made at another centre; it opens a task",
    "import_tasks": "an import carries the local tasks",
    "late_if_signed": "an imported report is late if the shared exam has a report",
    "late_if_changed": "or was cancelled, or has another identity",
    "late_addendum": "an imported addendum is late unless it follows the current version",
    "final_after_import": "a report that was sent as preliminary is sent as final after its import",
    "late_task": "every late report opens a task, whether it is imported, forwarded or signed",
    "late_notice": "and both readers are told",
    "closed_reopened": "also if the exam has closed: the leader reopens it",
    "claim": "from the first contact, the shared room does not assign an exam that is read or held locally",
    "claim_expires": "unless the centre stops renewing that claim",
    "stored_report_preliminary": "a report that is stored for the shared room goes out as preliminary",
    "return_at_once": "the return begins whenever the centre can commit; only closing needs a steady link",
    "take_back": "in a second cut, the node offers a marked exam again",
    "freeze": "a quarantined node stops using its local room",
    "freeze_lasts": "after the rejoin that room only hands over: it does not deliver or open again",
    "frozen_new_opening": "its exams are then imported as those of another opening, whatever their revision",
    "frozen_conflicts": "and its changes do not overwrite any other; they open a task",
    "twin_at_import": "an import is compared with the shared exams that have another order key",
    "twin_closed": "also with those that have closed",
    "twin_at_entry": "and so is an exam that enters the shared room later",
}

# messages: what the hospital sends, each after the last was acknowledged. A number is a change of identity.
# events: what else can happen, once each. At this centre: kill, lost_ack, in_flight, delayed_import,
# read_here, held_here, addendum, contact, lost, cut_for_good, restore (an earlier copy of the node starts),
# unheard (and no peer can refuse it). At another one: pacs, cancel, change, correct, close, submit (the same
# order), phone (the same examination under another key). With `flapping`, the link is never steady.
Scenario = namedtuple("Scenario", "name messages entries events")

# state: None, ordered, ready, held, signed or cancelled. written_for: the identity that the author saw.
# twin: the phoned exam: None, open, final or closed.
Shared = namedtuple(
    "Shared", "state identity changed_elsewhere current late written_for sent revision tasks told "
    "is_claimed is_closed twin",
    defaults=(None, 0, False, (), frozenset(), 0, None, 0, frozenset(), frozenset(), False, False, None))
# base: the identity at creation. handed: how many versions were signed at the last mark; None if unmarked.
Local = namedtuple(
    "Local", "name state identity base is_final reports written_for sent sent_final has_task handed",
    defaults=((), 0, None, None, False, None))
Copy = namedtuple("Copy", "state identity", defaults=(None, 0))
Hospital = namedtuple("Hospital", "acknowledged finals last", defaults=(0, frozenset(), None))
# In memory: copy, in_doubt, imported. On disk: mode, local, revision, stored, doubt_list, stored_report.
# In the network: proposal, delayed. For the properties only: signed, identity_due, identity_here, and
# is_known_read: the centre is in contact, and had read or held the exam when it last proposed.
State = namedtuple(
    "State", "shared hospital copy in_doubt imported mode local revision stored doubt_list stored_report "
    "proposal delayed readers spent signed identity_due identity_here is_known_read backup",
    defaults=(Shared(), Hospital(), Copy(), False, None, "closed", None, 0, (), None, None,
              None, None, frozenset(), frozenset(), frozenset(), 0, 0, False, None))


def reading(report):
    """An addendum, `local1+`, belongs to the reading `local1`."""
    return report.rstrip("+*")


def spend(s, event, **changes):
    return s._replace(spent=s.spent | {event}, **changes)


def with_task(shared, kind):
    return shared._replace(tasks=shared.tasks | {kind})


def obey(exam, message):
    """A hospital's message in either room: the exam afterwards, and whether a person must look at it."""
    if message == "complete":
        return (exam._replace(state="ready") if exam.state == "ordered" else exam), False
    if message == "cancel":
        return (exam, True) if exam.state == "signed" else (exam._replace(state="cancelled"), False)
    if message == "order" or message == exam.identity:
        return exam, False
    return exam._replace(identity=message), exam.state == "signed"


def obey_shared(shared, message):
    if shared.state is None:
        if message not in ("order", "complete"):
            return with_task(shared, "order")
        shared = (with_task(shared, "twin") if shared.twin else shared)._replace(state="ordered")
    shared, needs_task = obey(shared, message)
    return with_task(shared, "order") if needs_task else shared


def obey_local(local, message):
    local, needs_task = obey(local, message)
    return local._replace(has_task=True) if needs_task else local


def deliver(s, report, is_final):
    finals = s.hospital.finals | {report} if is_final else s.hospital.finals
    return s._replace(hospital=s.hospital._replace(finals=finals, last=report))


def caught_up(s):
    state = "ready" if s.shared.state == "held" else s.shared.state
    return s._replace(copy=Copy(state, s.shared.identity))


def committed(s, shared):
    """The node applies a proposal of its own. Its earlier message has then committed, or never will."""
    return caught_up(s._replace(shared=shared, proposal=None, in_doubt=False))


class Model:
    def __init__(self, scenario, without=()):
        self.scenario = scenario
        self.rules = frozenset(RULES) - frozenset(without)

    def moves(self, s):
        parts = (self.shared_room, self.readers, self.other_routes, self.restoration)
        if s.mode not in ("lost", "frozen"):
            parts += (self.hospital, self.node, self.local_room, self.hand_over)
        for part in parts:
            for step, after in part(s):
                if after != s:
                    yield step, self.reduced(after)

    def reduced(self, s):
        """Forgets what can have no effect any more, which keeps the search small."""
        if not self.can(s, "kill"):
            s = s._replace(doubt_list=None, in_doubt=s.in_doubt and s.copy.state is None)
        if s.delayed and s.delayed[0] <= s.shared.revision and "revision" in self.rules:
            s = s._replace(delayed=None)
        if s.delayed or not s.revision:
            return s
        revision = 1 if s.revision == s.shared.revision else 2
        imported = s.imported and (revision if s.imported == s.revision else -1)
        return s._replace(revision=revision, imported=imported,
                          shared=s.shared._replace(revision=min(s.shared.revision, 1)))

    def can(self, s, event):
        return event in self.scenario.events and event not in s.spent

    # The hospital

    def hospital(self, s):
        if s.hospital.acknowledged == len(self.scenario.messages):
            return
        message = self.scenario.messages[s.hospital.acknowledged]
        name = f"change {message}" if isinstance(message, int) else message
        for where, after in self.entries(s, message):
            if self.can(s, "lost_ack"):
                yield f"{name} {where}, but the acknowledgement is lost", spend(after, "lost_ack")
            if isinstance(message, int):
                after = after._replace(identity_due=message)
            hospital = s.hospital._replace(acknowledged=s.hospital.acknowledged + 1)
            yield f"{name} {where}", after._replace(hospital=hospital)
        if self.route(s) == "shared" and self.can(s, "in_flight"):
            after = spend(s, "in_flight", proposal=message, in_doubt=True)
            yield f"{name} is proposed, with no answer", after

    def route(self, s):
        if s.local and (s.mode == "open" or "messages_follow" in self.rules):
            return "local"
        if s.mode == "open":
            return "alone"
        return "store" if s.stored and "stored_first" in self.rules else "shared"

    def entries(self, s, message):
        if self.scenario.entries == 2:
            shared = obey_shared(s.shared, message)
            if shared.identity != s.shared.identity:
                shared = shared._replace(changed_elsewhere=True)
            # A proposal does not outlive the hospital's next change, with or without a local room.
            proposal = None if isinstance(s.proposal, int) else s.proposal
            yield "enters at another centre", s._replace(shared=shared, proposal=proposal)
        route = self.route(s)
        if route == "shared":
            yield "commits in the shared room", committed(s, obey_shared(s.shared, message))
            return
        if isinstance(message, int):
            s = s._replace(identity_here=message)
        is_new = message in ("order", "complete") and s.copy.state is None
        if route == "local":
            yield "reaches the local exam", self.edit(s, obey_local(s.local, message))
        elif route == "alone" and (is_new or (message, s.copy.state) == ("complete", "ordered")):
            yield "creates a local exam", self.create(s, "ordered" if message == "order" else "ready")
        else:
            is_repeat = s.stored and s.stored[-1] == message
            yield "is stored", s if is_repeat else s._replace(stored=s.stored + (message,))

    # The node

    def node(self, s):
        yield "the shared copy catches up", caught_up(s)
        if s.mode != "open" and not self.only_hands_over(s):
            yield "the local room opens", s._replace(mode="open", imported=None)
        if s.mode == "open" and s.doubt_list is None and self.can(s, "kill"):
            is_known = s.copy.state is not None and "copy_index" in self.rules
            yield "the orders in doubt are stored", s._replace(doubt_list=(s.in_doubt, is_known))
        is_steady = "flapping" not in self.scenario.events
        if s.mode == "open" and self.can(s, "cut_for_good"):
            yield "the link stays down", spend(s, "cut_for_good")
        can_commit = not s.spent & {"cut_for_good", "must_rejoin"}
        if s.mode == "open" and can_commit and (is_steady or "return_at_once" in self.rules):
            doubt_list = None if "list_dropped" in self.rules else s.doubt_list
            after = committed(s, s.shared)._replace(mode="returning", doubt_list=doubt_list)
            yield "the return begins", after
        if s.mode == "returning" and is_steady and not s.local and not s.stored:
            yield "the local room closes", s._replace(mode="closed")
        if s.local and s.local.state in ("held", "signed") and "contact" in self.scenario.events:
            claimed = s.shared._replace(is_claimed="claim" in self.rules and s.shared.state is not None)
            after = committed(s, claimed)
            yield "the centre is in contact", after._replace(is_known_read=s.shared.state is not None)
        if s.mode != "closed" and self.can(s, "lost"):
            yield "the centre is lost for good", spend(s, "lost", mode="lost", is_known_read=False)
        if self.can(s, "kill"):
            yield "kill -9", self.restarted(s, s.copy)
            yield "kill -9, and the copy restarts from an older index", self.restarted(s, Copy())

    def restarted(self, s, copy):
        if s.doubt_list is None:
            in_doubt = "restart_doubts_all" in self.rules
        else:
            in_doubt = s.doubt_list[0] or (s.doubt_list[1] and copy.state is None)
        return spend(s, "kill", copy=copy, in_doubt=in_doubt, imported=None)

    def only_hands_over(self, s):
        return s.mode == "returning" and "restore" in s.spent and "freeze_lasts" in self.rules

    def restoration(self, s):
        if self.can(s, "restore") and s.mode == "open" and not s.backup and (s.local or s.stored):
            yield "the node's folders are copied", s._replace(backup=(s.local, s.stored, s.copy))
        if s.backup and self.is_settled(s):
            local, stored, copy = s.backup
            if local and not local.reports:
                local = local._replace(name="restored", state=local.state.replace("held", "ready"))
            is_frozen = "freeze" in self.rules and "unheard" not in self.scenario.events
            yield "the copy is restored", s._replace(
                spent=s.spent | {"restore", "must_rejoin"}, mode="frozen" if is_frozen else "open",
                backup=None, local=local, stored=stored, copy=copy, identity_here=0)
        if "must_rejoin" in s.spent:
            shared = s.shared
            if "frozen_new_opening" in self.rules:
                shared = shared._replace(revision=0)
            if "frozen_conflicts" in self.rules and shared.identity:
                shared = shared._replace(changed_elsewhere=True)
            after = committed(s, shared)._replace(mode="returning", spent=s.spent - {"must_rejoin"})
            yield "the node rejoins, with a shorter local log", after._replace(revision=1)
            yield "the node rejoins, with a longer local log", after._replace(revision=2)

    # The local room

    def may_be_final(self, s):
        is_known = s.copy.state not in ((None,) if "known_order" in self.rules else (None, "ordered"))
        return not (is_known or (self.scenario.entries == 2 and "single_entry" in self.rules)
                    or (s.in_doubt and "in_doubt" in self.rules))

    def create(self, s, state):
        identity = s.copy.identity if s.copy.state else s.identity_due
        number = 1 + sum(report.startswith("local") for report in s.signed)
        local = Local(f"local{number}", state, identity, identity, self.may_be_final(s))
        for message in s.stored if "stored_applied" in self.rules else ():
            local = obey_local(local, message)
        return s._replace(local=local, revision=s.revision + 1)

    @staticmethod
    def edit(s, local):
        return s if local == s.local else s._replace(local=local, revision=s.revision + 1)

    def local_room(self, s):
        local = s.local
        if s.mode == "open" and self.can(s, "read_here") and not local and s.copy.state == "ready":
            yield "a reader asks to read the shared exam here", self.create(spend(s, "read_here"), "ready")
        if not local:
            return
        is_marked = local.state == "ready" and local.handed is not None
        if is_marked and s.mode == "open" and "take_back" in self.rules:
            yield "the node takes the marked exam back", s._replace(local=local._replace(handed=None))
        if local.state == "ready" and local.handed is None and s.mode == "open":
            yield "the local room assigns the exam", s._replace(local=local._replace(state="held"))
        if local.state == "held":
            yield "the local reader releases it", s._replace(local=local._replace(state="ready"))
            signed = local._replace(state="signed", reports=(local.name,), written_for=local.identity)
            yield "the local reader signs", self.edit(s, signed)._replace(signed=s.signed | {local.name})
        if local.reports and self.can(s, "addendum"):
            addendum = local.name + "+"
            after = self.edit(s, local._replace(reports=local.reports + (addendum,)))
            yield "the local reader adds an addendum", spend(after, "addendum", signed=s.signed | {addendum})
        is_handed = local.handed == len(local.reports) and "mark_ends_delivery" in self.rules
        if local.reports and local.sent != local.reports[-1] and not (is_handed or self.only_hands_over(s)):
            report = local.reports[-1]
            sent = local._replace(sent=report, sent_final=report if local.is_final else None)
            yield (f"the local room sends {report} as {'final' if local.is_final else 'preliminary'}",
                   deliver(s._replace(local=sent), report, local.is_final))

    # The return

    def hand_over(self, s):
        if s.mode != "returning":
            return
        if s.stored:
            after = committed(s, self.replayed(s.shared, s.stored[0]))
            yield "a stored message is replayed", after._replace(stored=s.stored[1:])
            yield "a stored message is replayed, but stays stored", after
        local = s.local
        if not local or local.state == "held":
            return
        if local.handed != len(local.reports) and "mark" in self.rules:
            is_final = local.is_final and "mark_ends_final" not in self.rules
            marked = local._replace(handed=len(local.reports), is_final=is_final)
            yield "the exam is marked as moved", s._replace(local=marked)
            return
        if s.stored and "replay_before_import" in self.rules:
            return
        entry = (s.revision, local)
        if self.can(s, "delayed_import"):
            yield "the import is proposed, with no answer", spend(s, "delayed_import", delayed=entry)
        after = committed(s, self.imported(s.shared, *entry))
        yield "the import commits", after._replace(imported=s.revision, is_known_read=False)
        is_imported = s.imported == s.revision if "remove_unchanged" in self.rules else s.imported is not None
        if is_imported or "remove_after_import" not in self.rules:
            yield "the local exam is removed", s._replace(local=None, imported=None)

    def replayed(self, shared, message):
        is_conflict = isinstance(message, int) and shared.changed_elsewhere and shared.identity != message
        if is_conflict and "replay_conflict" in self.rules:
            return with_task(shared, "order")
        return obey_shared(shared, message)

    def imported(self, shared, revision, local):
        if revision <= shared.revision and "revision" in self.rules:
            return shared
        if shared.revision and "newer_import" not in self.rules:
            return shared
        if shared.state is None:
            shared = shared._replace(state="ordered", identity=local.identity)
            is_seen = shared.twin and (shared.twin != "closed" or "twin_closed" in self.rules)
            if is_seen and "twin_at_import" in self.rules:
                shared = with_task(shared, "twin")
        shared = shared._replace(revision=max(revision, shared.revision), is_claimed=False)
        if not local.reports or "import_changes" in self.rules:
            shared = self.with_messages(shared, local)
        if local.has_task and "import_tasks" in self.rules:
            shared = with_task(shared, "order")
        for report in local.reports:
            if report not in shared.current and report not in shared.late:
                shared = self.with_report(shared, local, report)
        return shared

    def with_messages(self, shared, local):
        if local.identity not in (local.base, shared.identity):
            if shared.changed_elsewhere and "import_conflict" in self.rules:
                shared = with_task(shared, "order")
            else:
                shared = obey_shared(shared, local.identity)
        if local.state == "ordered":
            return shared
        return obey_shared(shared, "cancel" if local.state == "cancelled" else "complete")

    def with_report(self, shared, local, report):
        if report == local.name:
            is_changed = shared.state == "cancelled" or shared.identity != local.identity
            is_late = ((shared.current and "late_if_signed" in self.rules)
                       or (is_changed and "late_if_changed" in self.rules))
        else:
            is_late = shared.current[-1:] != (local.name,) and "late_addendum" in self.rules
        if is_late:
            return self.with_late(shared, report)
        sent = local.sent_final if "final_after_import" in self.rules else local.sent
        return shared._replace(state="signed", current=shared.current + (report,),
                               written_for=local.written_for, sent=report if sent == report else shared.sent)

    def with_late(self, shared, report):
        shared = shared._replace(late=shared.late | {report})
        if "late_notice" in self.rules:
            reports = (*shared.late, *(() if shared.is_closed else shared.current))
            shared = shared._replace(told=shared.told | {reading(r) for r in reports})
        return with_task(shared, "late") if "late_task" in self.rules else shared

    # The shared room and the other centres

    def shared_room(self, s):
        shared = s.shared
        if s.proposal is not None:
            yield "the proposal commits", s._replace(shared=obey_shared(shared, s.proposal), proposal=None)
        if s.delayed:
            imported = self.imported(shared, *s.delayed)
            yield "the delayed import commits", s._replace(shared=imported, delayed=None)
        if shared.current and shared.sent != shared.current[-1]:
            report = shared.current[-1]
            yield (f"the shared room sends {report} as final",
                   deliver(s._replace(shared=shared._replace(sent=report)), report, True))
        if shared.is_claimed and "claim_expires" in self.rules:
            yield "the claim expires", s._replace(shared=shared._replace(is_claimed=False),
                                                  is_known_read=False)
        if shared.current and shared.sent == shared.current[-1] and not shared.late and self.can(s, "close"):
            yield "the exam closes", spend(s, "close", shared=shared._replace(is_closed=True))
        if self.awaits_reopening(shared):
            reopened = self.with_late(shared._replace(is_closed=False), min(shared.late))
            yield "the leader reopens the exam", s._replace(shared=reopened)
        if shared.state == "ordered" and self.can(s, "pacs"):
            yield "another centre makes the exam ready", s._replace(shared=shared._replace(state="ready"))
        if shared.state in ("ordered", "ready") and self.can(s, "cancel"):
            cancelled = shared._replace(state="cancelled")
            yield "another centre cancels the exam", spend(s, "cancel", shared=cancelled)
        is_hospital_done = s.hospital.acknowledged == len(self.scenario.messages) and s.proposal is None
        if shared.state and is_hospital_done and self.can(s, "change"):
            changed = obey_shared(shared, 9)._replace(changed_elsewhere=True)
            yield "another centre changes the identity", spend(s, "change", shared=changed, identity_due=9)
        if shared.current and self.can(s, "correct"):
            corrected = shared._replace(current=shared.current + (shared.current[-1] + "*",))
            yield "the report is corrected in the shared room", spend(s, "correct", shared=corrected)

    def other_routes(self, s):
        """A hospital that gets no answer tries another centre, whatever its entry nodes are."""
        shared = s.shared
        if self.can(s, "submit"):
            yield "it is submitted elsewhere", spend(s, "submit", shared=obey_shared(shared, "complete"))
        if self.can(s, "phone"):
            entered = with_task(shared, "twin") if shared.state and "twin_at_entry" in self.rules else shared
            yield "the hospital phones elsewhere", spend(s, "phone", shared=entered._replace(twin="open"))
        if shared.twin == "open":
            yield "the phoned exam gets a final report", s._replace(shared=shared._replace(twin="final"))
        if shared.twin == "final":
            yield "the phoned exam closes", s._replace(shared=shared._replace(twin="closed"))

    def awaits_reopening(self, shared):
        return shared.is_closed and shared.late and "closed_reopened" in self.rules

    def readers(self, s):
        """`remote` reads at another centre. `here` is at this one, and holds an exam of the shared room."""
        shared = s.shared
        if shared.state == "ready" and not shared.is_claimed:
            held = s._replace(shared=shared._replace(state="held"))
            if s.is_known_read:
                held = spend(held, "assigned in vain")
            if "remote" not in s.signed:
                yield "the shared room assigns it to remote", held._replace(readers=s.readers | {"remote"})
            if s.mode == "closed" and self.can(s, "held_here"):
                yield "the shared room assigns it to here", spend(caught_up(held), "held_here",
                                                                  readers=s.readers | {"here"})
        if shared.state == "held" and "held_here" in s.spent:
            yield "the lease expires", s._replace(shared=shared._replace(state="ready"))
        if "remote" in s.readers:
            yield "remote signs", s._replace(shared=self.signed(shared, "remote"),
                                             readers=s.readers - {"remote"}, signed=s.signed | {"remote"})
        if "here" in s.readers:
            yield "here signs, and the node stores the report", s._replace(
                stored_report="unsent", readers=s.readers - {"here"}, signed=s.signed | {"here"})
        if s.stored_report == "unsent":
            is_final = "stored_report_preliminary" not in self.rules
            after = deliver(s._replace(stored_report="sent"), "here", is_final)
            yield "the node sends the stored report", after
        if s.stored_report:
            yield "the stored report is forwarded", s._replace(shared=self.signed(shared, "here"),
                                                               stored_report=None)

    def signed(self, shared, report):
        if shared.state not in ("ready", "held"):
            return self.with_late(shared, report)
        shared = shared._replace(state="signed", current=(report,), written_for=shared.identity)
        if shared.late and "late_notice" in self.rules:
            shared = shared._replace(told=shared.told | {report})
        return shared

    # Properties

    def is_settled(self, s):
        """The centre is back or lost, and nothing is left to send, forward or sign."""
        shared = s.shared
        if s.mode == "lost":
            return shared.state not in ("ready", "held")
        if "cut_for_good" in s.spent:
            return not s.local or s.local.state != "ready"
        is_empty = s.mode == "returning" and not s.local and not s.stored
        is_back = s.mode == "closed" or (is_empty and "flapping" in self.scenario.events)
        return (is_back and s.hospital.acknowledged == len(self.scenario.messages)
                and not s.readers and not s.stored_report and not self.awaits_reopening(shared)
                and (not shared.current or shared.sent == shared.current[-1]))

    def violation(self, s):
        finals = len({reading(r) for r in s.hospital.finals}) + (s.shared.twin in ("final", "closed"))
        # The node cannot know of these. Two final reports are then possible, but not without a task.
        if finals > 1 and not self.scenario.events & {"submit", "phone", "unheard"}:
            return "the hospital has final reports from two readings"
        if finals > 1 and self.is_settled(s) and not s.shared.tasks:
            return "the hospital has two final reports, and nobody has a task"
        if len({reading(r) for r in s.shared.current}) > 1:
            return "the exam has two current reports"
        if s.local and s.local.state == "held" and s.local.identity < s.identity_here:
            return "the local reader does not see a change that this centre acknowledged"
        if "assigned in vain" in s.spent:
            return "the shared room assigned an exam although the centre could have told it of its reading"
        if s.mode == "lost":
            is_stranded = s.shared.state == "ready" and not any(self.moves(s))
            return "a lost centre keeps an exam from every reader" if is_stranded else None
        is_over = self.is_settled(s) and "cut_for_good" not in s.spent
        return (self.lost(s) or self.unnoticed(s)) if is_over else None

    def lost(self, s):
        shared, messages = s.shared, self.scenario.messages
        if shared.state is None or (shared.state == "ordered" and "complete" in messages):
            return "an acknowledged order, or its images, did not reach the shared room"
        if not s.signed <= {*shared.current, *shared.late}:
            return "a signed report did not reach the shared room"
        is_cancel_lost = ("cancel" in messages or "cancel" in s.spent) and shared.state != "cancelled"
        if (is_cancel_lost or shared.identity != s.identity_due) and not shared.tasks:
            return "a cancellation or a change was lost without a task"
        if shared.current and shared.current[-1] not in s.hospital.finals:
            return "the hospital never got the current report as final"
        return None

    @staticmethod
    def unnoticed(s):
        shared = s.shared
        readings = {reading(r) for r in s.signed}
        if len(readings) > 1 and not readings <= shared.told:
            return "the exam was read twice, and a reader was not told"
        if shared.late and "late" not in shared.tasks:
            return "a late report has no task"
        if not shared.current or shared.tasks:
            return None
        if shared.written_for != shared.identity:
            return "the current report was written for another identity, without a task"
        if s.hospital.last != shared.current[-1]:
            return "the hospital's last message is not the current report, without a task"
        if any(not later.startswith(earlier) for earlier, later in zip(shared.current, shared.current[1:])):
            return "a version replaced one that its author had not seen, without a task"
        return None
