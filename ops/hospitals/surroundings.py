"""What a hospital sends besides an exam's own messages: results, documents, and its other patients."""
import random
from dataclasses import replace

from . import hazards, laboratory
from .segments import WARD, Writer
from .stories import Stories, Story
from .traffic import STAGES, Message, assemble, patient_message

#: The stage after whose messages the first results arrive, with its weight.
RESULT_STAGES = {"admitted": 25, "ordered": 10, "protocolled": 40, "started": 10, "reading": 15}
LETTER = "Lettre du médecin traitant"


class Surroundings:
    """The messages of each stage, and what they truly contain."""

    def __init__(self, story: Story):
        self.story, self._random = story, random.Random("around " + story.order)
        self.messages: dict[str, list[Message]] = {stage: [] for stage in STAGES}
        self.has_critical_value = self.has_obscure_result = self.has_letter = False
        self.has_weak_kidneys = story.at.year - story.patient.birth.year >= 80
        if self._random.random() < 0.85 or self.has_weak_kidneys:
            self._add_results()
        if self._random.random() < 0.06:
            self._add_letter()
        if self._random.random() < 0.1:
            self.messages["protocolled"].append(patient_message(story, "A01", STAGES["protocolled"], WARD))
        self._add_other_patient()

    def _report(self, stage: str, results: list[str], delay: int = 0) -> None:
        self.messages[stage].append(laboratory.result_message(self.story, STAGES[stage] + delay, results))

    def _add_results(self) -> None:
        story, rng = self.story, self._random
        stage = rng.choices(list(RESULT_STAGES), list(RESULT_STAGES.values()))[0]
        results = laboratory.panel(story, rng)
        kidneys = [hazards.creatinine(story.creatinine, story.hospital.style.creatinine_unit),
                   laboratory.FILTRATION.segment(story, 54 if self.has_weak_kidneys else 78)]
        if self.has_weak_kidneys and story.kind.is_injected:  # after the protocol it would be a danger
            self._report("admitted", kidneys)
        else:
            results = kidneys + results
        self.has_obscure_result = rng.random() < 0.02
        if self.has_obscure_result:
            analyte = rng.choice(laboratory.OBSCURE)
            results.append(analyte.segment(story, analyte.abnormal))
        self._report(stage, results)
        self.has_critical_value = rng.random() < (0.3 if story.kind.is_vital else 0.03)
        if self.has_critical_value:
            analyte, value = rng.choice(laboratory.CRITICAL_VALUES)
            self._report(stage, [analyte.segment(story, value, is_critical=True)], delay=2)

    def _add_letter(self) -> None:
        """Most documents follow their order at once."""
        self.has_letter = True
        stage = "ordered" if self._random.random() < 0.85 else "protocolled"
        writer, title = Writer(self.story, "DPI", STAGES[stage] + 1), f"57133-1^{LETTER}^LN"
        placer = f"{self.story.order}^{writer.style.placer}"
        self.messages[stage].append(assemble(writer, "MDM^T02^MDM_T02", "DPI document", [
            f"EVN||{writer.now}", writer.pid(), writer.pv1(), f"ORC|NW|{placer}", f"OBR|1|{placer}||{title}",
            f"TXA|1|57133-1|AP|{writer.now}", laboratory.document(title, self._random)]))

    def _add_other_patient(self) -> None:
        """They have no exam, and are younger than any patient who has one."""
        story, rng = self.story, self._random
        patient = Stories(int(story.order)).patient(story.at, ages=range(17, 19))
        ins = patient.ins[:8] + story.order[-5:]
        patient = replace(patient, number="9" + story.order, ins=f"{ins}{97 - int(ins) % 97:02}")
        other = replace(story, patient=patient, visit="8" + story.order, order="6" + story.order[1:])
        results = [hazards.creatinine(other.creatinine, story.hospital.style.creatinine_unit),
                   *laboratory.panel(other, rng)]
        self.messages["admitted"].append(patient_message(other, "A01", STAGES["admitted"], WARD))
        self.messages["protocolled"].append(laboratory.result_message(other, STAGES["protocolled"], results))
