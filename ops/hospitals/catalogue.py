"""The exams that emergency departments order, each with a few cases. Model-written.

`{side}` stands for "droit" or "gauche". Protocols are those of the directory of `vigie init`.
"""
from dataclasses import dataclass


@dataclass(frozen=True)
class Case:
    indication: str
    urgency: str  # as a doctor would set it
    findings: str
    conclusion: str
    is_critical: bool = False
    ages: range = range(18, 96)


@dataclass(frozen=True)
class Kind:
    share: int  # percent of all exams
    modality: str
    region: str
    protocol: str
    ccam: str
    anatomy: str  # SNOMED CT code^text
    label: str  # in the ordering system
    ris_labels: tuple[str, ...]  # the same act in other catalogues
    technique: str
    cases: tuple[Case, ...]
    is_injected: bool = False

    @property
    def is_vital(self) -> bool:
        return all(case.urgency == "p0" for case in self.cases)

    @property
    def has_side(self) -> bool:
        return "{side}" in self.label


YOUNG, OLD = range(18, 60), range(60, 96)
PLAIN_CT = "Acquisition hélicoïdale sans injection, reconstructions multiplanaires."

HEAD = Kind(
    24, "CT", "head", "CRANE-TDM v2", "ACQK001", "69536005^tête", "Scanner cérébral sans injection",
    ("TDM CRANE SANS IV", "SCANNER ENCEPHALE IV-",
     "Scanographie du crâne et de son contenu, sans injection de produit de contraste"), PLAIN_CT,
    (Case("Chute de sa hauteur sous rivaroxaban, plaie du scalp. Glasgow 15.", "p2",
          "Pas d'hémorragie intra ou extra-axiale. Structures médianes en place. Pas de fracture.",
          "Pas de lésion traumatique intracrânienne.", ages=OLD),
     Case("Traumatisme crânien à vélo, perte de connaissance brève, deux vomissements.", "p2",
          "Parenchyme de densité normale. Citernes libres. Voûte et base du crâne intactes.",
          "Scanner cérébral normal.", ages=YOUNG),
     Case("Confusion depuis ce matin, sans fièvre ni déficit focal.", "p2",
          "Atrophie cortico-sous-corticale et leucopathie vasculaire modérées. Pas d'hémorragie.",
          "Pas de lésion aiguë.", ages=OLD),
     Case("Somnolence croissante après une chute, sous warfarine. Glasgow 12.", "p1",
          "Collection sous-durale hyperdense hémisphérique droite de 14 mm. Ligne médiane déviée de 7 mm.",
          "Hématome sous-dural aigu droit avec engagement sous-falcoriel.", True, OLD)))
STROKE = Kind(
    6, "CT", "head", "AVC-TDM v3", "EAQH002", "69536005^tête", "Angioscanner cérébral, alerte AVC",
    ("ANGIO-TDM CRANE AVC", "TDM CRANE + ANGIO TSA + PERFUSION", "Scanographie des vaisseaux encéphaliques"),
    "Crâne sans injection, angioscanner des troncs supra-aortiques et du polygone, perfusion.",
    (Case("Alerte AVC : hémiplégie droite et aphasie depuis 50 minutes. NIHSS 17.", "p0",
          "Pas d'hémorragie. ASPECTS 9. Occlusion du segment M1 gauche, avec une large pénombre.",
          "Occlusion sylvienne gauche proximale, accessible à une thrombectomie.", True, OLD),
     Case("Alerte AVC : dysarthrie et paralysie faciale depuis une heure. NIHSS 4.", "p0",
          "Pas d'hémorragie. ASPECTS 10. Artères cervicales et intracrâniennes perméables.",
          "Pas d'hémorragie ni d'occlusion proximale.")), True)
EMBOLISM = Kind(
    12, "CT", "chest", "EP-TDM v2", "ECQH010", "51185008^thorax", "Angioscanner thoracique",
    ("ANGIO-TDM ARTERES PULMONAIRES", "SCANNER THORAX IV+ (EP)", "Scanographie des vaisseaux du thorax"),
    "Acquisition thoracique après injection, au temps artériel pulmonaire.",
    (Case("Dyspnée brutale, D-dimères à 2 400. Embolie pulmonaire ?", "p1",
          "Défects endoluminaux des deux artères lobaires inférieures. Rapport VD/VG à 1,2.",
          "Embolie pulmonaire bilatérale avec retentissement cardiaque.", True),
     Case("Douleur thoracique au retour d'un vol long-courrier. Pas d'allergie connue.", "p2",
          "Artères pulmonaires perméables jusqu'au niveau sous-segmentaire. Plèvres libres.",
          "Pas d'embolie pulmonaire."),
     Case("Désaturation et tachycardie, toux depuis trois jours.", "p1",
          "Pas de défect artériel. Condensation lobaire inférieure droite avec bronchogramme aérien.",
          "Pneumopathie lobaire inférieure droite. Pas d'embolie pulmonaire.")), True)
ABDOMEN = Kind(
    22, "CT", "abdomen_pelvis", "ABDO-TDM v3", "ZCQH001", "818982008^abdomen et pelvis",
    "Scanner abdomino-pelvien avec injection",
    ("TDM ABDO-PELV AVEC IV", "SCANNER AP INJECTE",
     "Scanographie de l'abdomen et du petit bassin, avec injection intraveineuse de produit de contraste"),
    "Acquisition abdomino-pelvienne après injection, au temps portal.",
    (Case("Douleur fébrile de la fosse iliaque droite, CRP à 86. Appendicite ?", "p2",
          "Appendice épaissi à 12 mm, graisse infiltrée. Pas d'abcès ni de pneumopéritoine.",
          "Appendicite aiguë non compliquée.", ages=YOUNG),
     Case("Arrêt des matières et des gaz, vomissements. Antécédent de laparotomie.", "p1",
          "Grêle dilaté à 38 mm en amont d'une transition iléale unique. Parois bien rehaussées.",
          "Occlusion du grêle sur bride, sans signe d'ischémie."),
     Case("Douleur de la fosse iliaque gauche, 38,6 °C.", "p2",
          "Sigmoïde diverticulaire à paroi épaissie, graisse infiltrée. Pas de collection.",
          "Diverticulite sigmoïdienne non compliquée.", ages=OLD),
     Case("Douleurs abdominales diffuses depuis 48 h, sans défense.", "p2",
          "Foie, pancréas, rate et reins sans anomalie. Pas de distension digestive ni d'épanchement.",
          "Pas de cause aiguë aux douleurs.")), True)
COLIC = Kind(
    7, "CT", "abdomen_pelvis", "COLIQUE-TDM v1", "ZCQK004", "818982008^abdomen et pelvis",
    "Scanner abdomino-pelvien sans injection",
    ("TDM ABDO-PELV SANS IV", "SCANNER AP BASSE DOSE NON INJECTE",
     "Scanographie de l'abdomen et du petit bassin, sans injection intraveineuse de produit de contraste"),
    PLAIN_CT,
    (Case("Colique néphrétique gauche résistant aux antalgiques, sans fièvre.", "p2",
          "Calcul de 5 mm de l'uretère pelvien gauche. Bassinet dilaté à 16 mm.",
          "Calcul obstructif du bas uretère gauche."),
     Case("Lombalgie calmée, hématurie microscopique. Calcul ?", "p3",
          "Pas de calcul. Cavités pyélocalicielles fines.", "Pas d'obstacle urinaire.")))
TRAUMA = Kind(
    3, "CT", "whole_body", "POLYTRAUMA v4", "ZZQH033", "38266002^corps entier",
    "Scanner corps entier injecté, polytraumatisme",
    ("TDM CORPS ENTIER AVEC IV", "BODYSCANNER",
     "Scanographie de 3 territoires anatomiques ou plus, avec injection de produit de contraste"),
    "Crâne et rachis cervical sans injection, puis tronc aux temps artériel et portal.",
    (Case("Choc frontal à 90 km/h, désincarcération. Pression artérielle 95/60.", "p0",
          "Lacération splénique de 4 cm avec extravasation et hémopéritoine. Crâne, rachis et aorte intacts.",
          "Fracture de la rate avec saignement actif.", True),
     Case("Chute d'un toit de 6 mètres, hémodynamique stable.", "p0",
          "Fractures des 6e et 7e côtes droites, sans pneumothorax. Crâne, rachis et abdomen intacts.",
          "Deux fractures costales droites, sans lésion viscérale.", ages=YOUNG)), True)
SPINE = Kind(
    6, "CT", "spine", "RACHIS-TDM v1", "LHQK001", "122494005^rachis cervical",
    "Scanner du rachis cervical sans injection",
    ("TDM RACHIS CERV SANS IV", "SCANNER COLONNE CERVICALE",
     "Scanographie d'un segment de la colonne vertébrale, sans injection intraveineuse"), PLAIN_CT,
    (Case("Cervicalgie après un choc arrière en voiture, sans déficit.", "p2",
          "Alignement conservé. Pas de trait de fracture. Parties molles prévertébrales fines.",
          "Pas de lésion osseuse traumatique."),
     Case("Chute dans l'escalier, douleur cervicale haute.", "p1",
          "Trait transversal de la base de l'odontoïde, déplacé de 3 mm vers l'arrière.",
          "Fracture instable de l'odontoïde, de type II.", True, OLD)))
KNEE = Kind(
    3, "CT", "limb", "MEMBRE-TDM v1", "NZQK002", "72696002^genou", "Scanner du genou {side} sans injection",
    ("TDM GENOU {side} SANS IV", "SCANNER GENOU {side}", "Scanographie du membre inférieur {side}"), PLAIN_CT,
    (Case("Chute à ski, hémarthrose, appui impossible.", "p2",
          "Fracture du plateau tibial latéral {side}, enfoncée de 6 mm. Lipohémarthrose.",
          "Fracture du plateau tibial latéral {side}, Schatzker II.", ages=YOUNG),
     Case("Douleur persistante après une chute, radiographies normales.", "p3",
          "Pas de trait de fracture. Épanchement articulaire minime.", "Pas de fracture du genou {side}.")))
TEMPORAL_BONE = Kind(
    2, "CT", "head", "CRANE-TDM v2", "LAQK002", "69536005^tête", "Scanner du rocher {side} sans injection",
    ("TDM ROCHER {side} SANS IV", "SCANNER ROCHER {side}", "Scanographie de l'os temporal {side}"), PLAIN_CT,
    (Case("Otorragie après un choc temporal, sans paralysie faciale.", "p2",
          "Trait longitudinal du rocher {side}, épargnant le labyrinthe. Osselets en place.",
          "Fracture extralabyrinthique du rocher {side}."),))
BRAIN_MR = Kind(
    3, "MR", "head", "AVC-IRM v2", "ACQN001", "12738006^encéphale",
    "IRM cérébrale sans injection, alerte AVC",
    ("IRM CRANE SANS GADO", "IRM ENCEPHALIQUE AVC",
     "Remnographie du crâne et de son contenu, sans injection"),
    "Séquences de diffusion, FLAIR, T2* et TOF.",
    (Case("Alerte AVC : hémiparésie gauche constatée au réveil.", "p0",
          "Restriction de diffusion capsulaire droite, sans traduction en FLAIR. Pas d'hémorragie.",
          "Infarctus capsulaire droit récent, sans occlusion proximale.", True, OLD),
     Case("Alerte AVC : vertige brutal et ataxie depuis deux heures.", "p0",
          "Pas de restriction de diffusion ni d'hémorragie. Tronc basilaire perméable.",
          "Pas d'infarctus récent.")))
SPINE_MR = Kind(
    3, "MR", "spine", "RACHIS-IRM v2", "LHQN001", "122496007^rachis lombaire",
    "IRM du rachis lombaire sans injection",
    ("IRM RACHIS LOMB SANS GADO", "IRM LOMBAIRE", "Remnographie de la colonne vertébrale, sans injection"),
    "Séquences sagittales T1, T2 et STIR, axiales T2.",
    (Case("Sciatique bilatérale, rétention d'urine. Syndrome de la queue de cheval ?", "p1",
          "Volumineuse hernie discale médiane L4-L5, qui efface le sac dural.",
          "Compression de la queue de cheval en L4-L5.", True),
     Case("Lombalgie fébrile, sans déficit. Spondylodiscite ?", "p2",
          "Disques et plateaux de signal normal. Pas de collection épidurale.", "Pas de spondylodiscite.")))
CHEST_FILM = Kind(
    6, "CR", "chest", "THORAX-RX v1", "ZBQK002", "51185008^thorax", "Radiographie du thorax",
    ("RX THORAX FACE", "RADIO PULMONAIRE", "Radiographie thoracique de face"), "Cliché de face.",
    (Case("Fièvre et toux depuis quatre jours.", "p3", "Pas de foyer. Culs-de-sac pleuraux libres.",
          "Radiographie thoracique normale."),
     Case("Orthopnée, crépitants des deux bases.", "p2",
          "Cardiomégalie, opacités périhilaires bilatérales et lignes de Kerley.",
          "Surcharge pulmonaire d'origine cardiaque.", ages=OLD)))
WRIST_FILM = Kind(
    3, "CR", "limb", "OS-RX v1", "MGQK003", "8205005^poignet", "Radiographie du poignet {side}",
    ("RX POIGNET {side} F+P", "RADIO POIGNET {side}", "Radiographie du poignet {side} selon 2 incidences"),
    "Clichés de face et de profil.",
    (Case("Chute sur la main, déformation.", "p3",
          "Fracture extra-articulaire du radius distal {side}, avec bascule dorsale de 20°.",
          "Fracture du radius distal {side}."),))

KINDS = (HEAD, STROKE, EMBOLISM, ABDOMEN, COLIC, TRAUMA, SPINE, KNEE, TEMPORAL_BONE, BRAIN_MR, SPINE_MR,
         CHEST_FILM, WRIST_FILM)
