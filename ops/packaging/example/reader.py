#!/usr/bin/python3
"""A reading client. It prints each request, and signs the line that you type."""
import os
import sys

import vigie

try:
    with vigie.Reader(os.environ["VIGIE_BOARDS"], os.environ["VIGIE_TOKEN"]) as reader:
        for exam in reader:  # an exam that is still held comes first, also after a restart
            try:
                exam.accept()
                print(exam.sign(input(f"{exam.request}\nReport: ")), flush=True)
            except (vigie.Changed, vigie.AwaitsReview, vigie.TakenAway, vigie.Refused) as reason:
                print(reason, flush=True)
                if isinstance(reason, vigie.Changed):
                    exam.acknowledge(reason)
                if isinstance(reason, vigie.AwaitsReview):
                    exam.wait_for_review()
except vigie.Error as error:
    sys.exit(str(error))
except (EOFError, KeyboardInterrupt):
    pass
