"""A busy night on the boards: exams of every kind, in every state, with the names that people have."""
import random
from collections.abc import Callable

from .board import Board, Refused

#: Family name, given name, sex. The first is long, to test layouts.
PATIENTS = (("VAN DEN BROECK-DE LA ROCHEFOUCAULD-MONTMORENCY-LUXEMBOURG", "Marie-Antoinette Éléonore", "F"),
            ("MARTIN", "Léa", "F"), ("NGUYEN", "Hông Ánh", "F"), ("D'ALMEIDA", "João", "M"),
            ("LE GALL", "Yann", "M"), ("INCONNU", "X", "M"), ("BENALI", "Sofiane", "M"),
            ("ŒUVRARD", "Noël", "M"))
#: Combined into the other patients.
FAMILIES = ("BERNARD", "PETIT", "GARCIA", "ROUSSEL", "DIALLO", "LEFÈVRE", "MOREAU", "FAURE", "CHEVALIER",
            "BLANC", "MARCHAND")
GIVEN = (("Camille", "F"), ("Louis", "M"), ("Inès", "F"), ("Marc", "M"), ("Odile", "F"), ("Hugo", "M"),
         ("Nadia", "F"))
#: Modality, region, what is asked, why, protocol.
EXAMS = (("CT", "head", "TDM cérébral sans injection", "Traumatisme crânien, Glasgow 13, sous apixaban",
          "CRANE-TDM v2"),
         ("CT", "head", "TDM crâne, angio et perfusion", "Hémiparésie droite 20:35, NIHSS 14, thrombolyse ?",
          "AVC-TDM v3"),
         ("CT", "abdomen_pelvis", "TDM abdomino-pelvien", "Douleur FID, fièvre 39, CRP 180 : appendicite ?",
          "ABDO-TDM v3"),
         ("CT", "chest", "Angioscanner thoracique", "Dyspnée, D-dimères 2400 : EP ?", "EP-TDM v2"),
         ("CT", "spine", "TDM du rachis", "Chute de 3 m, douleur lombaire", "RACHIS-TDM v1"),
         ("CR", "limb", "Radiographie du poignet", "Chute sur la main", "OS-RX v1"))
#: Hospitals, and their technologists.
PLACES = {"ch-gap": "301", "ch-avignon": "302", "hopital-marseille-nord": "303", "ch-orange": "304",
          "ch-vienne": "305", "ch-valence": "306", "hopital-lyon-est": "308", "ch-pau": "309",
          "ch-dax": "310"}


def busy_night(at: Callable[[str], Board], count: int = 40) -> list[str]:
    """@param at The board of somebody, by their number. @return The exams, in all states but read."""
    chance = random.Random(7)
    assistant, regulators = at("404"), [at("201"), at("202")]
    technologists: dict[str, Board] = {}
    exams = []
    for i in range(count):
        other = (FAMILIES[i % len(FAMILIES)], *GIVEN[i % len(GIVEN)])
        family, given, sex = PATIENTS[i] if i < len(PATIENTS) else other
        modality, region, procedure, question, protocol = EXAMS[i % len(EXAMS)]
        place = chance.choice(["ch-gap", *PLACES])
        born = f"{chance.randint(1930, 2020)}-0{chance.randint(1, 9)}-1{chance.randint(0, 9)}"
        exam = str(assistant.ask("requests", {
            "id": f"night {i}", "phoned": i % 7 == 3, "establishment": place, "modality": modality,
            "region": region, "procedure": procedure, "question": question, "phone": "04 92 00 00 00",
            "side": "left" if region == "limb" else "",
            "urgency": chance.choice(["p1", "p2", "p2", "p3"]), "allergy": chance.choice(["non", "iode"]),
            "patient": {"name": family, "given": given, "birth_date": born, "sex": sex,
                        "number": str(100000 + i)}})["exam"])
        exams.append(exam)
        regulator = regulators[i % 2]
        try:
            if i % 5 == 0:
                continue
            regulator.do("claim", exam=exam)
            if i % 5 == 1:
                regulator.do("ask_info", exam=exam, question="Créatinine, et heure du dernier repas ?")
                continue
            regulator.do("accept", exam=exam, relevance="yes", protocol=protocol, urgency=f"p{1 + i % 3}",
                         instructions="Couvrir jusqu'à C2, reconstructions fines" if i % 6 == 0 else "")
            if i % 4 == 0:
                regulator.do("post_message", exam=exam, message=str(i + 1), to="requester",
                             text="Merci de nous envoyer le bilan biologique.")
            if i % 5 == 2:
                continue
            if place not in technologists:
                technologists[place] = at(PLACES[place])
            technologists[place].do("acquisition_complete", exam=exam, images=chance.randint(2, 1800),
                                    accessions=[f"A{i:05}"], studies=[f"1.2.840.{i}"])
        except Refused as refused:  # the room has its reasons: it stays as it is
            print(f"{exam}: {refused}")
    return exams
