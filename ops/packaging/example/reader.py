#!/usr/bin/python3
"""A reading client. It shows each exam, and signs the text that you type for it."""
import contextlib
import os
import sys
import threading

import vigie


def ask(exam: vigie.Assignment, *words: str) -> tuple[str, str, str]:
    """Reads up to a line `WORD NUMBER REST`. Returns the lines before it, WORD and REST."""
    print("Type " + " or ".join(f"`{word} {exam.request.exam}`" for word in words), flush=True)
    lines = [input()]
    while (typed := lines[-1].split())[1:2] != [exam.request.exam] or typed[0] not in words:
        lines.append(input())
    return "\n".join(lines[:-1]), typed[0], " ".join(typed[2:])


def read(exam: vigie.Assignment) -> None:
    exam.accept()
    try:
        exam.check()
    except vigie.Changed as change:
        print(exam.details(), change, sep="\n")
        ask(exam, "seen")
        return exam.acknowledge(change)
    print(details := exam.details())
    if exam.unsent_text:
        print("Your earlier text:", exam.unsent_text, sep="\n")
    # Whatever was typed before this answer is discarded: it may be another patient's.
    _, word, _ = ask(exam, "countersign", "answer") if details.draft else ask(exam, "report")
    draft = details.draft if word == "countersign" else None
    keeping = ", or nothing to keep the draft" if draft else ""
    print(f"Write the whole text{keeping}. Name a critical finding after the number.")
    text, _, critical = ask(exam, "end")
    if draft and not text:
        text, critical = draft.text, critical or draft.critical
    print(back := exam.read_back(text, critical, replaces=bool(draft)))
    if ask(exam, "sign", "discard")[1] == "sign":
        print(exam.countersign(draft, text, critical, confirmed=back) if draft
              else exam.sign(text, critical, confirmed=back), flush=True)


def show_alerts(reader: vigie.Reader) -> None:
    with contextlib.suppress(vigie.Closed):
        while event := reader.next_event():
            if "alert" in event:
                print(f"! {event.get('exam', '')} {event['said']}", flush=True)


try:
    with vigie.Reader(os.environ["VIGIE_BOARDS"], os.environ["VIGIE_TOKEN"]) as reader:
        threading.Thread(target=show_alerts, args=[reader]).start()
        if "--back" in sys.argv:
            reader.set_mode("free")
        for exam in reader:  # an unfinished exam comes again, also after a restart
            try:
                read(exam)
            except vigie.Error as reason:
                print(reason, flush=True)
except vigie.Error as error:
    sys.exit(str(error))
except (EOFError, KeyboardInterrupt):
    pass
