"""Studies find their exams on an Orthanc that holds many others and returns at most 100 results.

One hospital is searched by QIDO-RS and the other by C-FIND. `ops/check imaging Busy` runs the long form."""
import pytest

from support.pacs.busy import BusyPacs

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/pacs")]


class Busy(BusyPacs):
    def test_issuers_with_unrequested_studies(self) -> None:
        self.run_scenarios("issuers", report_unrequested=True)
        self.check_the_cap()

    def test_institutions_without_unrequested_studies(self) -> None:
        self.run_scenarios("institutions", report_unrequested=False)
