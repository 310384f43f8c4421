// The words by which report_statements.cpp reads a report. A final * stands for any ending.
#pragma once

#include <string_view>

namespace vigie::hl7::statements {

inline constexpr std::string_view lesions =
    "FRACTUR* FISSUR* LUXATION* SUBLUX* TASSEMENT* ARRACHEMENT* AVULSION* DISJONCTION* EMBARRURE* "
    "RUPTURE* ROMPU* LACERATION* CONTUSION* HEMORR* HAEM* HEMATOM* HEMOP* HEMOT* HEMOM* HEMARTH* "
    "LIPOHEM* SAIGNEMENT* RESAIGNEMENT EXTRAVASATION* HSA HSD HED AVC ISCHEMI* INFARC* THROMB* "
    "EMBOL* DEFECT* OCCLU* DISSECTION* FLAP ANEVR* ANEURY* ENGAGEMENT* HYDROCEPHAL* HYDRONEPHR* "
    "PNEUMO* PNEUME* PNEUMATOSE CONDENSATION* COLLECTION* ABCES* ABSCESS* EMPYEME* PERFOR* "
    "VOLVULUS INVAGINATION* TORSION* ETRANGL* NECROS* APPENDICIT* DIVERTICULIT* SIGMOIDITE "
    "CHOLECYSTIT* PANCREATIT* PYELONEPHRIT* PERITONIT* COLITE ILEITE SPONDYLODISCIT* EPIDURITE "
    "COMPRESSION* TUMEUR* TUMO* METASTA* SUSPECT* RESTRICTION EXTRADIGESTI*";
/// Unlike a lesion, a sign is often harmless and rightly left out of the conclusion.
inline constexpr std::string_view signs =
    "STENOS* OEDEM* CONSOLIDATION* FOYER* OPACITE* DEPOLI EPANCHEMENT* EFFUSION* MASSE* MASS "
    "LESION* NODULE* CALCUL CALCULS DILAT* DISTEN* EPAISSI* INFILTR* HYPODENS* HYPERDENS* "
    "HYPERSIGNA* ENDOLUMINA*";
/// Their absence is a sign, unless they are called `abnormal`.
inline constexpr std::string_view blood_flow = "REHAUSSEMENT OPACIFICATION FLUX PERFUSION";
inline constexpr std::string_view abnormal = "ANORMA* PATHOLOGIQUE* SUSPECT* MENING* LEPTOMENING*";
/// These excuse a lesion or a sign, `harmless` only a sign, and `acute` overrules both.
inline constexpr std::string_view not_acute =
    "ANCIEN* SEQUELL* CONSOLIDE* CONNU* INCHANGE* ARTEFACT* DISPAR* RESORPTION REGRESS* "
    "ANTECEDENT* OLD HEALED";
/// `superficial` excuses only `bruises`, and `reductions` only `dislocations`.
inline constexpr std::string_view superficial = "CUTANE* SCALP GALEA*";
inline constexpr std::string_view bruises =
    "HEMATOM* HAEMATOM* CONTUSION* OEDEM* INFILTR* EPAISSI*";
inline constexpr std::string_view reductions = "REDUCTION";
inline constexpr std::string_view dislocations = "LUXATION* SUBLUX*";
/// "Hématome sous-dural et sous-cutané" is two haematomas.
inline constexpr std::string_view additions = "ET AND ASSOCIE* REGARD";
inline constexpr std::string_view harmless =
    "STABLE* BANAL* BENIN* BENIGN* KYST* ANGIOM* PHYSIOLOGIQUE* DEGENERATI* ARTHROS* CALCIFI* "
    "ATHEROM* LEUCO* MICROANGIO* ATROPHI* MUQUEU* LATERALES MUSCULAIRES MOLLES CALICIEL* DECLIVE* "
    "ASPECIFIQUE* CHRONIQUE* VESICULAIRE* NON-OBSTRUCTI* NON-SIGNIFICATI*";
inline constexpr std::string_view acute =
    "AIGU* RECENT* NOUVE* APPARITION MAJOR* AGGRAV* ROMPU* RUPTURE ACTIF ACTIVE PAROI ACUTE";
inline constexpr std::string_view chronic_causes = "ATROPHI* ARTHROS* UNCARTHROS* SEQUELL*";
/// After a comma these describe the finding before it: "tassement, d'allure ancienne".
inline constexpr std::string_view qualifiers =
    "ANCIEN* SEQUELLAIRE* CONSOLIDE* CONNU* INCHANGE* PHYSIOLOGIQUE* ASPECIFIQUE* BANAL* ALLURE "
    "ASPECT NON";
/// Signs that contradict "examen normal" (`broad_denials`), but not "pas d'embolie".
inline constexpr std::string_view incidental =
    "NODULE* EPAISSI* CALCUL* STENOS* ARTICULAIRE VESSIE";
inline constexpr std::string_view broad_denials =
    "NORMA* RAS ANOMALIE* ABNORMAL* PARTICULARITE* UNREMARKABLE LESION* OBST* OCCLU*";
/// A conclusion that denies only these does not say that the exam is normal.
inline constexpr std::string_view developments =
    "MODIFICATION* CHANGE* EVOLUTION AGGRAVATION MAJORATION PROGRESSION";
inline constexpr std::string_view normality =
    "NORMA* RAS LIBRE* PERMEABLE* INTACT* INTEGR* CONSERVE* RESPECT* HOMOGENE* SYMETRIQUE* AERE* "
    "PLACE FIN FINE FINS FINES SATISFAISANT* NEGATI* UNREMARKABLE CLEAR PATENT";
inline constexpr std::string_view negations = "PAS SANS AUCUN* ABSENCE NI NO WITHOUT";
inline constexpr std::string_view negative_answers =
    "NON ABSENT* AUCUN* NEANT EXCLU* ELIMINE* NEGATI* NONE";
inline constexpr std::string_view conjunctions =
    "MAIS HORMIS SAUF DEHORS EXCEPT* AVEC REVANCHE NOTER BUT";
inline constexpr std::string_view list_openings = "DE D DU DES OU NOTAMMENT EN A Y";
inline constexpr std::string_view sightings =
    "VU VUE VUS VUES VISIBLE* VISUALISE* RETROUVE* DECEL*";
/// A side after one of these words is that of a displacement, a symptom or the heart.
inline constexpr std::string_view other_sides =
    "VERS DEVI* REFOUL* EXPLIQU* DOULEUR* DEFICIT* HEMIP* COEUR CARDIAQUE* RETENTISSEMENT "
    "PROTHESE*";
inline constexpr std::string_view advice =
    "RESULTAT* AVIS CONTROL* TELEPHON* PREVENU* CONFRONTER SI DR";

}  // namespace vigie::hl7::statements
