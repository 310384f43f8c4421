#include "messages/clinical/vocabulary.hpp"

#include "messages/clinical/words.hpp"

namespace vigie::clinical {
namespace {

struct VocabularyRow {
  std::string_view phrases;  ///< see PhraseIndex
  Sense sense;
  HazardKind kind = HazardKind::precaution;
  std::string_view name = {};
  bool is_severe = false;
};

constexpr VocabularyRow vocabulary[] = {
    // Phrases that only look like one of those below. The first row wins among phrases of one
    // length.
    {"CREATINE_KINASE CREATINE_PHOSPHO* CREATININURIE ALLERGOLOG* "
     "IMPLANTATION #_PM @_PM RHINITE_ALLERGIQUE ASTHME_ALLERGIQUE PULMONAIRE_ALLERGIQUE "
     "PNEUMOPATHIE_D_HYPERSENSIBILITE ISOLEMENT_SOCIAL SOCIAL_ISOLATION SANS_IODE "
     "SANS_CONTRASTE SANS_PDC SANS_GADO* SANS_PRODUIT_DE_CONTRASTE NON_CONTRAST "
     "WITHOUT_CONTRAST L_ENCEINTE ANTECEDENT*_DE_GROSSESSE ATCD_DE_GROSSESSE "
     "DESIR_DE_GROSSESSE DOULEUR*_HCG DOULEUR*_EN_HCG DOULEUR*_DE_L_HCG CHOC_SEPTIQUE "
     "CHOC_HEMORRAGIQUE CHOC_CARDIOGENIQUE CLAIRANCE_DU_LACTATE ALBUMINE_/_CREAT* "
     "PAR_DEFIBRILLATEUR NE_A_#_SA NEE_A_#_SA AVEC_PCI SANS_PCI IRC_SOUS_OXYGENE CHOC_DIRECT "
     "CHOC_FRONTAL SANS_POUR IL_IRA ELLE_IRA QUI_IRA IRA_AU_BLOC IRA_ENSUITE IRA_HYPOX* "
     "IRA_HYPERCAP* ATCD_DE_GEU ANTECEDENT*_DE_GEU #_REPRISES [_] NON_/_OUI NON_CONTROLE* "
     "NON_ACTIF NON_MEDICAMENT* NON_ALIMENT* NON_RECENT* NON_STABLE PAS_DE_CONTROLE SANS_CONTROLE "
     "PAS_SIGNALE* LE_PATIENT_IRA LA_PATIENTE_IRA L_ENFANT_IRA ON_IRA N_IRA IRA_AU_SCAN* "
     "CREAT*_URINAIRE CREAT*_(_URIN* PROTEINES_/_CREAT* PROTEINURIE_/_CREAT* ALBUMINURIE_/_CREAT*",
     Sense::other},
    // Allergies. Long numbers are SNOMED CT concepts; a letter and a number is ICD-10.
    {"ALLERG* ALERG* REACTION_LORS_D_UNE_INJECTION HYPERSENSIB* HYPERSENSITIV* POLYALLERG*",
     Sense::hazard, HazardKind::allergy},
    {"ANAPHYLA* CHOC_ANAPHYLA*", Sense::hazard, HazardKind::allergy, "", true},
    {"293637006", Sense::hazard, HazardKind::allergy, "iodine"},
    {"INTOLERAN*", Sense::topic, HazardKind::allergy},
    {"NKA NKDA NKFA 716186003 409137002", Sense::denial, HazardKind::allergy},
    {"GADO* DOTAREM CLARISCAN PROHANCE MULTIHANCE CONTRAST*_GADO* CONTRASTE_IRM "
     "GADOLINIUM_CONTRAST CONTRASTE_A_BASE_DE_GADO*",
     Sense::subject, HazardKind::allergy, "gadolinium"},
    {"BETADINE POVIDONE POVIDONE_IOD*", Sense::subject, HazardKind::allergy, "povidone"},
    {"IOD* PCI PDC PDCI CONTRAST* IOMERON IOMEPROL OMNIPAQUE IOHEXOL XENETIX IOBITRIDOL "
     "VISIPAQUE ULTRAVIST IOPROMIDE OPTIRAY OPTIJECT IOVERSOL IOPAMI* TELEBRIX 426722004",
     Sense::subject, HazardKind::allergy, "iodine"},
    {"PENI PENICILL* AMOX* AUGMENTIN CLAMOXYL AMPICILL* BETALACTAM* BETA_LACTAM* B_LACTAM*",
     Sense::subject, HazardKind::allergy, "penicillin"},
    {"CEPHALOSPORIN* CEF* ROCEPHINE", Sense::subject, HazardKind::allergy, "cephalosporin"},
    {"SULFA* SULFONAMIDE* BACTRIM", Sense::subject, HazardKind::allergy, "sulfonamide"},
    {"QUINOLONE* FLUOROQUINOLONE* OFLOXACIN* CIPROFLOXACIN* LEVOFLOXACIN*", Sense::subject,
     HazardKind::allergy, "quinolone"},
    {"ASPIRIN* ASPEGIC KARDEGIC ACIDE_ACETYLSALICYLIQUE", Sense::subject, HazardKind::allergy,
     "aspirin"},
    {"AINS NSAID* IBUPROFEN* KETOPROFEN* PROFENID DICLOFENAC ANTI_INFLAMMATOIRE*", Sense::subject,
     HazardKind::allergy, "nsaid"},
    {"PARACETAMOL DOLIPRANE ACETAMINOPHEN", Sense::subject, HazardKind::allergy, "paracetamol"},
    {"LIDOCAINE XYLOCAINE", Sense::subject, HazardKind::allergy, "lidocaine"},
    {"FRUITS_DE_MER CRUSTACE* SHELLFISH SEAFOOD", Sense::subject, HazardKind::allergy, "seafood"},
    {"ARACHIDE* CACAHUETE* PEANUT*", Sense::subject, HazardKind::allergy, "peanut"},
    {"LATEX MORPHIN* CODEINE TRAMADOL CURARE* HEPARIN* CHLORHEXIDINE MACROLIDE* VANCOMYCIN* "
     "ANTIBIOTI* POLLEN* GRAMINEE* ACARIEN* NICKEL SPARADRAP OEUF* EGG* POISSON* FISH GLUTEN "
     "KIWI GUEPE* ABEILLE*",
     Sense::subject, HazardKind::allergy, own_word},
    {"MODERE* MODERATE LEGER* MILD", Sense::subject, HazardKind::allergy},
    {"CHOC SHOCK QUINCKE OEDEME_DE_QUINCKE ANGIOEDEM* ANGIO_OEDEME OEDEME_LARYNGE "
     "BRONCHOSPASM* ARRET_CARDI* LYELL",
     Sense::reaction, HazardKind::allergy, "", true},
    {"REACTION* URTICA* HIVES RASH ERUPTION* PRURIT* ERYTHEM* TOXIDERMIE MAL_TOLERE* "
     "NE_TOLERE_PAS NE_SUPPORTE_PAS MAUVAISE_TOLERANCE MALAISE_APRES_INJECTION",
     Sense::reaction, HazardKind::allergy},
    // Implants.
    {"PACEMAKER* PACE_MAKER* PM PMK STIMULATEUR_CARDIAQUE PILE_CARDIAQUE 441509002 14106009 "
     "Z_95.0 Z_950 DISPOSITIF*_ELECTRONIQUE*_CARDIAQUE* UN_PACE",
     Sense::hazard, HazardKind::implant, "pacemaker"},
    {"DAI DEFIBRILLAT*_IMPLANT* DEFIBRILLATEUR_AUTOMATIQUE_IMPLANT* DEFIBRILLATEUR* "
     "DEFIBRILLATOR* AICD",
     Sense::hazard, HazardKind::implant, "defibrillator"},
    {"NEUROSTIM* NEURO_STIM* STIMULATEUR_MEDULLAIRE STIMULATION_CEREBRALE", Sense::hazard,
     HazardKind::implant, "neurostimulator"},
    {"IMPLANT*_COCHLEA* COCHLEAR_IMPLANT*", Sense::hazard, HazardKind::implant, "cochlear"},
    {"VALVE_MECANIQUE VALVE_CARDIAQUE_MECANIQUE MECHANICAL_VALVE MECHANICAL_HEART_VALVE",
     Sense::hazard, HazardKind::implant, "valve"},
    {"CLIP*_ANEVRI* CLIP*_ANEVRY* CLIP*_INTRACRAN* CLIP*_CEREBRA* CLIP*_NEUROCHIR* "
     "ANEURYSM_CLIP*",
     Sense::hazard, HazardKind::implant, "clip"},
    {"POMPE_A_INSULINE POMPE_IMPLANT* INSULIN_PUMP", Sense::hazard, HazardKind::implant, "pump"},
    {"ECLAT*_METAL* CORPS_ETRANGER*_METAL* METAL*_FOREIGN_BODY SHRAPNEL", Sense::hazard,
     HazardKind::implant, "foreign body"},
    {"IMPLANT* METAL* FERROMAGNETI* DMI DMIA", Sense::topic, HazardKind::implant},
    {"STIMULATEUR*", Sense::topic, HazardKind::implant, "pacemaker"},
    {"VALVE*", Sense::topic, HazardKind::implant, "valve"},
    {"CLIP*", Sense::topic, HazardKind::implant, "clip"},
    {"POMPE PUMP", Sense::topic, HazardKind::implant, "pump"},
    {"STENT* ENDOPROTHES*", Sense::topic, HazardKind::implant, "stent"},
    {"PROTHES* PROSTHE*", Sense::topic, HazardKind::implant, "prosthesis"},
    {"CORPS_ETRANGER* FOREIGN_BODY", Sense::topic, HazardKind::implant, "foreign body"},
    {"PTH PTG OSTEOSYNTHESE", Sense::subject, HazardKind::implant, "prosthesis"},
    {"ICD", Sense::subject, HazardKind::implant, "defibrillator"},
    // Pregnancy. "LA" and a number is a LOINC answer.
    {"GROSSESSE GROSSESSE_EXTRA_UTERINE ENCEINTE PREGNAN* GRAVIDE PARTURIENTE 77386006 "
     "LA_15173_-_0 Z_33 GEU",
     Sense::hazard, HazardKind::pregnancy},
    {"#_SA #_SEMAINES_D_AMENORRHEE #_WEEKS_GESTATION", Sense::hazard, HazardKind::pregnancy,
     "term"},
    {"#_SEMAINES #_WEEKS #_MOIS TRIMEST*", Sense::subject, HazardKind::pregnancy, "term"},
    {"HCG BHCG B_HCG BETAHCG BETA_HCG TEST_DE_GROSSESSE TEST_GROSSESSE PREGNANCY_TEST "
     "CHORIOGONADOTROPIN TEST_URINAIRE_DE_GROSSESSE",
     Sense::measure, HazardKind::pregnancy, "hcg"},
    {"MENOPAUSE MENOPAUSEE POSTMENOPAUSAL HYSTERECTOM* HOMME 60001007 LA_26683_-_5", Sense::denial,
     HazardKind::pregnancy},
    // Renal function.
    {"INSUF*_RENAL* INSUF*_._RENAL* RENAL_FAILURE RENAL_INSUF* RENAL_IMPAIRMENT KIDNEY_FAILURE "
     "KIDNEY_DISEASE ACUTE_KIDNEY_INJURY MALADIE_RENALE IRC CKD AKI HYPERCREAT* IRA IR_SEVERE "
     "IR_MODEREE IR_AIGUE IR_CHRONIQUE IR_TERMINALE ALTERATION_DE_LA_FONCTION_RENALE "
     "DEGRADATION_DE_LA_FONCTION_RENALE MAUVAISE_FONCTION_RENALE ELEVATION_DE_LA_CREAT* "
     "AUGMENTATION_DE_LA_CREAT* HAUSSE_DE_LA_CREAT*",
     Sense::hazard, HazardKind::renal},
    {"DIALYS* HEMODIALYS* HAEMODIALYS* IRCT ESRD Z_99.2 PAS_DE_DIALYSE_DEPUIS", Sense::hazard,
     HazardKind::renal, "dialysis", true},
    {"ANURI*", Sense::hazard, HazardKind::renal, "anuria", true},
    {"CREAT CREA CREAT_. CREATINE CREATININ* FONCTION_RENALE RENAL_FUNCTION", Sense::measure,
     HazardKind::renal, "creatinine"},
    {"DFG DFGE EDFG GFR EGFR CLAIRANCE CLEARANCE CLCR CLAIRANCE_DE_LA_CREAT* CLAIRANCE_CREAT* "
     "CREATININE_CLEARANCE FILTRATION_GLOM* GLOMERULAR_FILTRATION CKD_EPI MDRD COCKCROFT",
     Sense::measure, HazardKind::renal, "filtration"},
    // Isolation and other precautions.
    {"ISOLEMENT ISOLATION PRECAUTION*_COMPLEMENTAIRE* CONTAGIEU*", Sense::hazard,
     HazardKind::isolation},
    {"BMR BHRE SARM MRSA BLSE", Sense::hazard, HazardKind::isolation, "resistant"},
    {"PRECAUTION*_CONTACT CONTACT_PRECAUTION*", Sense::hazard, HazardKind::isolation, "contact"},
    {"PRECAUTION*_AIR AIRBORNE_PRECAUTION*", Sense::hazard, HazardKind::isolation, "air"},
    {"PRECAUTION*_GOUTTELETTE* DROPLET_PRECAUTION*", Sense::hazard, HazardKind::isolation,
     "droplets"},
    {"RISQUE_INFECTIEUX", Sense::topic, HazardKind::isolation},
    {"CONTACT", Sense::subject, HazardKind::isolation, "contact"},
    {"AIR AERIEN AIRBORNE RESPIRATOIRE", Sense::subject, HazardKind::isolation, "air"},
    {"GOUTTELETTE* DROPLET*", Sense::subject, HazardKind::isolation, "droplets"},
    {"COVID TUBERCULOS* GALE GRIPPE ROUGEOLE CLOSTRIDI* PROTECTEUR SEPTIQUE", Sense::subject,
     HazardKind::isolation, own_word},
    {"PRECAUTION*_STANDARD* STANDARD_PRECAUTION* ISOLEMENT_LEVE LEVEE_D_ISOLEMENT", Sense::denial,
     HazardKind::isolation},
    {"PRECAUTION*", Sense::topic, HazardKind::precaution},
    {"NE_PAS_INJECTER DO_NOT_INJECT CONTRE_INDI*_A_L_INJECTION CONTRE_INDI*_A_L_IODE "
     "CONTRE_INDI*_AU_PRODUIT_DE_CONTRASTE CONTRE_INDI*_AUX_PRODUITS_DE_CONTRASTE "
     "CI_A_L_INJECTION CI_A_L_IODE INJECTION_CONTRE_INDI* IODE_CONTRE_INDI* "
     "CONTRAST_CONTRAINDICATED",
     Sense::hazard, HazardKind::precaution, "no contrast"},
    {"CONTRE_INDI*_A_L_IRM CONTRE_INDI*_IRM CI_A_L_IRM CI_IRM IRM_CONTRE_INDI* "
     "MRI_CONTRAINDICAT*",
     Sense::hazard, HazardKind::precaution, "no MRI"},
    {"CONTRE_INDI* CONTRAINDICAT*", Sense::topic, HazardKind::precaution, "contraindication"},
    {"CLAUSTROPHOB*", Sense::topic, HazardKind::precaution, "claustrophobia"},
    {"METFORMIN* MYELOM* HYPERTHYROID* AGRESSI*", Sense::subject, HazardKind::precaution, own_word},
    {"PERFUSE* SOURD* AVEUGLE MALENTENDANT* MALVOYANT* CONFUS* PARAPLEGIQUE RISQUE_DE_CHUTE "
     "FALL_RISK BRANCARD FAUTEUIL",
     Sense::care},
    // Answers and qualifiers.
    {"OUI YES Y O TRUE VRAI POSITI* POS PRESENT 373066001 10828004 52101004 LA_33_-_6", Sense::yes},
    {"NON NO N FALSE FAUX NON_CONCERNE* SANS_OBJET 373067005 LA_32_-_8", Sense::no},
    {"[_X_]_OUI_[_]_NON [_]_NON_[_X_]_OUI OUI_[_X_]_NON_[_] NON_[_]_OUI_[_X_]", Sense::yes},
    {"[_X_]_NON_[_]_OUI [_]_OUI_[_X_]_NON NON_[_X_]_OUI_[_] OUI_[_]_NON_[_X_]", Sense::no},
    {"PAS SANS AUCUN AUCUNE NI ABSENCE JAMAIS NOT WITHOUT NOR NEVER DENIES NIE", Sense::without},
    {"NEGATI* NEG ABSENT* EXCLU EXCLUE ECARTEE ELIMINEE EXCLUDED RULED_OUT 260385009 2667000 (_-_)",
     Sense::negative},
    {"RAS R_._A_._S NEANT NONE NIL RIEN RIEN_A_SIGNALER", Sense::nothing},
    {"INCONNU* UNKNOWN UNK U ASKU NASK NAV NSP NR NC ND NA N_/_A NON_APPLICABLE NOT_APPLICABLE "
     "INDETERMINE* NE_SAI*_PAS NON_RENSEIGNE* PAS_RENSEIGNE* NON_CONNU* NON_PRECISE* "
     "NON_COMMUNIQUE* NON_DISPO* NON_FAIT* PAS_FAIT* NON_REALISE* NON_DOSE* NON_RECHERCHE* "
     "NON_EVALUE* NON_DOCUMENTE* NON_DEMANDE* NON_OBTENU* NON_INTERROGEABLE EN_ATTENTE "
     "PAS_D_INFO* AUCUNE_INFO* AUCUNE_ALLERGIE_RENSEIGNEE NO_INFO* NOT_KNOWN NOT_ASKED "
     "NOT_DONE NOT_AVAILABLE NOT_RECORDED NOT_DOCUMENTED NOT_ASSESSED PENDING 261665006 "
     "LA_4489_-_6 NON_SIGNALE* HEMOLYSE [_]_OUI_[_]_NON OUI_[_]_NON_[_]",
     Sense::blank},
    {"POSSIB* PROBABL* SUSPECT* SUSPICION DOUTE* DOUTE_SUR EVENTUEL* INCERTAIN* RISQUE SUSCEPTIBLE "
     "PEUT_ETRE A_PRIORI VERIFIER VERIFICATION CONFIRMER ELIMINER EXCLURE SI OU_NON OU_PAS "
     "PAS_SUR* NON_EXCLU* PAS_EXCLU* NON_ECARTE* NON_ELIMINE* NON_CONFIRME* NON_VERIFIE* MAYBE "
     "UNSURE RULE_OUT NOT_SURE NOT_EXCLUDED NOT_RULED_OUT UNCONFIRMED",
     Sense::doubt},
    {"NORMAL* CORRECT CORRECTE CONSERVEE BONNE OK DANS_LES_NORMES DANS_LA_NORME", Sense::normal},
    {"ANORMAL* ABNORMAL ALTERE* ALTERATION DEGRAD* IMPAIRED", Sense::abnormal},
    {"ELEVE* HIGH ELEVATED AUGMENTE* HAUSSE AU_DESSUS_DE_LA_PLAGE_DE_MESURE", Sense::high},
    {"BAS BASSE LOW DIMINUE* EFFONDRE* AU_DESSOUS_DE_LA_PLAGE_DE_MESURE", Sense::low},
    {"COMPATIB* CONDITION* SAFE AUTORISE* VERIFIE* RECHERCHE* RENSEIGNE* CHECKED TOLERE* "
     "TOLERATED",
     Sense::cleared},
    {"RETIRE* EXPLANTE* REMOVED LEVE LEVEE INACTIVE", Sense::ended},
    {"SEVERE* GRAVE* TERMINAL* INCOMPATIB* UNSAFE NON_COMPATIB* PAS_COMPATIB* NOT_COMPATIB* "
     "NON_IRM_COMPATIB* NOT_MRI_COMPATIB* NOT_MRI_SAFE COMPATIBLE_IRM_:_NON "
     "IRM_COMPATIBLE_:_NON",
     Sense::severe},
    // Measurements.
    {"UMOL* UMOL*_/_L UMOL_/_L_(_#_-_#_) MICROMOL* MICROMOL*_/_L MCMOL_/_L UM", Sense::unit,
     HazardKind::renal, "umol/L"},
    {"MMOL_/_L", Sense::unit, HazardKind::renal, "mmol/L"},
    {"MG_/_L MG_L", Sense::unit, HazardKind::renal, "mg/L"},
    {"MG_/_DL MG_DL MG_%", Sense::unit, HazardKind::renal, "mg/dL"},
    {"ML_/_MIN ML_/_MN ML_MIN", Sense::unit, HazardKind::renal, "mL/min"},
    {"UI UI_/_L IU_/_L U_/_L MUI_/_ML MIU_/_ML [_IU_]_/_L M_[_IU_]_/_ML", Sense::unit,
     HazardKind::pregnancy, "IU/L"},
    {"> >_= SUPERIEUR*_A SUP_A", Sense::above},
    {"< <_= INFERIEUR*_A INF_A", Sense::below},
    {"/_1.73 /_1.73_M_2 NORME_#_-_# NORME_#_A_# NORME_<_# NORME_>_# NORME_>_=_# NORME_<_=_# "
     "N_#_-_# N_:_#_-_# N_<_# N_>_# UNITE_NON_PRECISEE NON_VALIDE PROVISOIRE @ #_H #_ANS "
     "MOINS_DE_#_MOIS #_JOURS EN_# IN_# DEPUIS_# IL_Y_A_#_MOIS IL_Y_A_#_SEMAINES HIER "
     "AUJOURD_HUI MATIN SOIR JOUR TODAY DERNIER* TAUX PASSEE MONTEE REVENUE CONTROLE BASE "
     "ENVIRON DOSEE DOSAGE VALEUR RESULTAT DEBIT ESTIM* RATE SERIQUE SERUM SANG* PLASMA* "
     "URINAIRE ENZYMATIQUE METHODE FORMULE GAULT STABLE TRES LITRE LITER /_1.73_M_^_2 "
     "CALCULE* PRELEVEMENT AUX_URGENCES A_L_ENTREE A_L_ADMISSION HABITUEL* LIMITE_A",
     Sense::filler},
    // Grammar.
    {"OU OR ET_/_OU ET_DE ET_D ,_DE ,_D", Sense::either},
    {"ET AND + & / AVEC WITH", Sense::also},
    {"SAUF MAIS HORMIS EXCEPT* BUT QUE A_PART EN_DEHORS OTHER_THAN APART_FROM", Sense::except},
    {"?", Sense::ask},
    {": =", Sense::colon},
    {", ( ) [ ] - ^ ~", Sense::pause},
    {". ;", Sense::stop},
    {"A AU AUX CE D DE DES DU EN L LA LE LES UN UNE PAR POUR EST ETRE IL ELLE T VOUS AVEZ ETES "
     "EU DEJA NE N_A N_EST N_Y_A Y_A (_S_) (_E_) (_SE_) AN ANY ARE DOES HAS HAVE IS OF THE TO "
     "FOR PER SHE HE YOU PATIENT PATIENTE FEMME CONNU* CONNAISSANCE KNOWN SIGNALE* DECLARE* "
     "RAPPORTE* REPORTED DOCUMENTE* AVERE* NI_D_ASTHME SOUS_CONTRACEPTION NOTION SIGNE* "
     "ARGUMENT* EVIDENCE TOUTE RETROUVE* INTERROGATOIRE RECENT* ATOPI* NOTABLE PARTICULIER* "
     "SELON ANTECEDENT* ATCD HISTORY PREVIOUS PRIOR TERRAIN COURS ACTUEL* CURRENT* PORT PORTE "
     "PORTEUR PORTEUSE PORTAGE PRESENCE PRESENTE STATUT STATUS PRODUIT* PROD PROD_. MEDIA "
     "MEDIUM AGENT* DYE MEDICAMENT* MEDICATION* DRUG* ALIMENT* FOOD CARDIAQUE* CARDIAC "
     "DISPOSITIF* DEVICE* MATERIEL MEDICAL ACTIF REQUIS* REQUIRED NECESSAIRE MESURE* CHRONIQUE "
     "CHRONIC (_O_/_N_) (_OUI_/_NON_) SE_CONNAIT SELON_LA_FAMILLE SOUS_PILULE "
     "VERIFIE_AVEC_LE_PATIENT VERIFIE_AVEC_LA_PATIENTE",
     Sense::filler},
    {"CONFIRME* CUTANE* GENERALISE* GEANT* OEDEME MALAISE NAUSE* VOMI* DYSPNEE HYPOTENSION "
     "EFFET_INDESIRABLE IMMEDIAT* RETARDE* AIGU* TYPE GRADE STADE LORS APRES AVANT DEPUIS DANS "
     "SUR SOUS CHEZ AFTER DURING ENFANCE ANCIEN* ANTERIEUR* PRECEDENT* SURVENU* EXAMEN* "
     "SCANNER TDM CT IRM MRI MR INJECT* IV PREMEDI* PREVOIR POSE POSEE FAIT FAITE REALISE* "
     "AUTRE* OTHER OCULAIRE INTRAOCULAIRE INTRA VASCULAIRE* CHIRURGICA* ATTENTION RAPPEL "
     "ASTHME ASTHMA ALLAITEMENT DIABETE TEST QUESTIONNAIRE SECURITE ALERTE DATE PUIS -_>",
     Sense::detail},
};

}  // namespace

std::vector<Term> terms_of(std::string_view text) {
  static const PhraseIndex index(vocabulary);
  const std::vector<Token> tokens = tokens_of(text);
  std::vector<Term> out;
  out.reserve(tokens.size());
  for (std::size_t at = 0; at < tokens.size();) {
    const Token& first = tokens[at];
    const auto match = index.find(std::span(tokens).subspan(at));
    const VocabularyRow unlisted{{}, first.is_number() ? Sense::number : Sense::other};
    const VocabularyRow& row = match.length > 0 ? vocabulary[match.row] : unlisted;
    at += match.length > 0 ? match.length : 1;
    out.push_back({row.sense, row.kind, row.name, row.is_severe || row.sense == Sense::severe,
                   first.text, first.begin, tokens[at - 1].end});
  }
  return out;
}

}  // namespace vigie::clinical
