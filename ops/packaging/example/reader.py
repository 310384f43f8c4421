#!/usr/bin/python3
"""A reading client. It shows each exam, and signs the text that you type for it."""
import os
import sys

import vigie

try:
    with vigie.Reader(os.environ["VIGIE_BOARDS"], os.environ["VIGIE_TOKEN"]) as reader:
        terminal = vigie.Terminal(reader)  # prints alerts, such as "phone the hospital"
        if "--back" in sys.argv:
            reader.set_mode("free")
        for exam in terminal:  # an unfinished exam comes again, also after a restart
            try:
                exam.accept()
                shown = terminal.show(exam)
                typed = terminal.write(shown)  # ignores lines that were pasted for another patient
                terminal.sign(exam, typed)  # after its read-back
            except vigie.Error as reason:
                print(reason, flush=True)
except vigie.Error as error:
    sys.exit(str(error))
except (EOFError, KeyboardInterrupt):
    pass
