#include "messages/clinical/procedure.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "messages/clinical/words.hpp"
#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace {

namespace body {
constexpr BodyParts brain = 1 << 0, face = 1 << 1, ear = 1 << 2, neck = 1 << 3, chest = 1 << 4,
                    breast = 1 << 5, abdomen = 1 << 6, pelvis = 1 << 7, cervical = 1 << 8,
                    dorsal = 1 << 9, lumbar = 1 << 10, shoulder = 1 << 11, arm = 1 << 12,
                    elbow = 1 << 13, forearm = 1 << 14, wrist = 1 << 15, hand = 1 << 16,
                    hip = 1 << 17, thigh = 1 << 18, knee = 1 << 19, leg = 1 << 20, ankle = 1 << 21,
                    foot = 1 << 22;
constexpr BodyParts head = brain | face | ear, belly = abdomen | pelvis,
                    spine = cervical | dorsal | lumbar,
                    upper_limb = shoulder | arm | elbow | forearm | wrist | hand,
                    lower_limb = hip | thigh | knee | leg | ankle | foot,
                    limb = upper_limb | lower_limb,
                    all = head | neck | chest | breast | belly | spine | limb;
}  // namespace body

struct AnatomyRow {
  BodyParts parts;
  std::string_view phrases;
  std::string_view ccam = {};  ///< the first two letters of its CCAM codes
  BodyParts further = 0;       ///< examined too
};
constexpr std::string_view abdominal_organs =
    "FOIE HEPAT* LIVER PANCREA* BILI* CHOLANGIO* REIN REINS RENAL* KIDNEY* SURRENAL*";
constexpr AnatomyRow anatomy_rows[] = {
    {body::all,
     "CORPS_ENTIER WHOLE_BODY BODY_SCAN* BODYSCAN* POLYTRAUMA* PANSCAN* 3_TERRITOIRES "
     "TROIS_TERRITOIRES"},
    {body::brain,
     "CRAN* CEREBR* CERVEAU ENCEPHAL* INTRACRAN* WILLIS HYPOPHYS* BRAIN SKULL SINUS_VEINEUX",
     "AA AB AC EA"},
    {body::head, "TETE HEAD", "LA"},
    {body::head | body::neck,
     "TETE_ET_COU TETE_ET_/_OU_COU HEAD_AND_/_OR_NECK HEAD_AND_NECK ORL CERVICO_FACIAL*"},
    {body::brain | body::neck,
     "AVC STROKE CERVICOCEPHAL* CERVICO_CEPHAL* CERVICOENCEPHAL* CERVICO_ENCEPHAL*", "EB"},
    {body::face,
     "FACIAL* LA_FACE SINUS* ORBIT* MANDIBUL* MAXILL* DENTAIRE NEZ TDM_FACE SCANNER_FACE", "LB"},
    {body::brain, "CRANE_+_FACE CRANE_ET_FACE", "", body::face},
    {body::ear, "ROCHER* OREILLE* OS_TEMPORAL TEMPORAL_BONE*"},
    {body::neck, "COU NECK TSA SUPRA_AORTIQUE* CAROTID* LARYN* PHARYN* THYROID*", "LC"},
    {body::neck | body::cervical, "CERVIC*"},
    {body::chest, "TAP THORACOABDO*", "", body::abdomen},
    {body::chest,
     "THORA* CHEST POUMON* PULMON* LUNG* COEUR CARDIA* CORONAIRE* COROSCAN* COSTAL* STERNUM RIBS "
     "EP RP RX_COTES DES_COTES",
     "ZB LJ DF"},
    {body::chest | body::upper_limb, "", "EC"},
    {body::chest | body::belly, "AORT*", "DG"},
    {body::breast, "SEIN SEINS MAMM* BREAST*", "QE"},
    {body::belly, "ABDOMEN_OU_DU_PETIT_BASSIN URINAIRE*", "ZC EL"},
    {body::abdomen,
     "ABD* ASP URO* ENTERO* COLON COLOSCAN* TDM_AP SCANNER_AP ABD*_PELV* ABD*_ET_PELV*"},
    {body::abdomen, abdominal_organs},
    {body::pelvis, "PELV* PETIT_BASSIN PROSTAT* UTER* VESSIE"},
    {body::pelvis | body::hip, "BASSIN", "NA"},
    {body::spine, "RACHI* SPINE SPINAL COLONNE VERTEBRAL VERTEBRALE MEDULLAIRE MOELLE", "LH AE AF"},
    {body::cervical, "C_SPINE", "LD"},
    {body::dorsal, "DORSOLOMB* THORACO_LOMB*", "", body::lumbar},
    {body::dorsal, "DORSAL* DORSO RACHIS_THORAC* THORACIC_SPINE T_SPINE SEGMENT_THORACIQUE", "LE"},
    {body::lumbar, "LOMB* LUMB* L_SPINE SACRUM COCCYX", "LF LG"},
    {body::limb, "MEMBRE* LIMB* EXTREMIT*"},
    {body::upper_limb, "MEMBRE*_SUP* UPPER_LIMB* UPPER_EXTREMIT*", "MZ EK"},
    {body::lower_limb, "MEMBRE*_INF* LOWER_LIMB* LOWER_EXTREMIT*", "NZ EM"},
    {body::shoulder, "EPAULE* SHOULDER* CLAVIC* OMOPLATE SCAPULA* TETE_HUMERALE", "MA ME"},
    {body::arm, "BRAS HUMERUS ARM", "MB"},
    {body::elbow, "COUDE* ELBOW* TETE_RADIALE RADIAL_HEAD", "MF"},
    {body::forearm, "AVANT_BRAS FOREARM*", "MC"},
    {body::wrist, "POIGNET* WRIST* SCAPHOID*", "MG"},
    {body::hand, "MAIN MAINS DOIGT* POUCE HAND HANDS FINGER* THUMB", "MD"},
    {body::hip,
     "HANCHE* HIP HIPS COXO* COL_DU_FEMUR COL_FEMORAL TETE_FEMORALE FEMORAL_NECK FEMORAL_HEAD",
     "NE"},
    {body::thigh, "CUISSE* FEMUR* THIGH*", "NB"},
    {body::knee, "GENOU* KNEE* ROTULE* PATELLA", "NF"},
    {body::leg, "JAMBE* TIBIA MOLLET* LEG LEGS", "NC"},
    {body::ankle, "CHEVILLE* ANKLE* COU_DE_PIED", "NG"},
    {body::foot, "PIED* ORTEIL* CALCANE* TALON FOOT FEET TOE TOES", "ND"}};

constexpr std::pair<Region, BodyParts> region_parts[] = {
    {Region::head, body::head},
    {Region::neck, body::neck},
    {Region::chest, body::chest | body::breast},
    {Region::abdomen_pelvis, body::belly},
    {Region::spine, body::spine},
    {Region::limb, body::limb},
    {Region::whole_body, body::all}};

struct ModalityRow {
  Modality modality;
  std::string_view phrases;
};
constexpr ModalityRow modality_rows[] = {
    {Modality::ct,
     "CT CTA TDM SCANNER* SCANO* TOMODENSIT* ANGIOSCAN* ANGIOTDM UROSCAN* COROSCAN* ARTHROSCAN* "
     "ENTEROSCAN* BODYSCAN* SCAN"},
    {Modality::mr, "MR MRI MRA IRM REMNO* ANGIOIRM BILIIRM"},
    {Modality::cr, "RX XR XRAY X_RAY RADIO RADIOS RADIOGRA* ASP"},
    {Modality::us, "ECHO* DOPPLER ULTRASO*"},
    {Modality::pt, "TEP PET TEPSCAN PETSCAN"},
    {Modality::nm, "SCINTI*"},
    {Modality::mg, "MAMMO*"}};

enum class Contrast : std::uint8_t { optional, denied, stated, without, with, agent, implied };
struct ContrastRow {
  Contrast contrast;
  std::string_view phrases;
};
constexpr ContrastRow contrast_rows[] = {
    {Contrast::optional,
     "+_/_- +_- AVEC_OU_SANS SANS_OU_AVEC WITH_OR_WITHOUT SI_BESOIN SI_NECESSAIRE"},
    {Contrast::denied,
     "IV_- C_- SPC SIV UNENHANCED NONCONTRAST A_BLANC CONTRASTE_SPONTANE INJECTION_:_NON"},
    {Contrast::stated,
     "IV_+ C_+ APC AIV SANS_ET_AVEC AVEC_ET_SANS SANS_PUIS_AVEC SANS_/_AVEC AVEC_/_SANS SANS_AVEC "
     "WITH_AND_WITHOUT W_AND_WO W_WO W_/_WO TEMPS_PORTAL TEMPS_ARTERIEL AVEC_IV"},
    {Contrast::without, "SANS SS NON PAS NO WITHOUT WO W_/_O S_/"},
    {Contrast::with,
     "AVEC AV PUIS APRES ET + , WITH W THEN AND SANS_PREP* SANS_OPACIF* SANS_BALISAGE SANS_DELAI"},
    {Contrast::agent, "INJ INJECT* IV I_._V CONTRAST* PDC PCI IODE GADO* ENHANCED"},
    {Contrast::implied, "ANGIO* CTA CTPA COROSCAN* ARTHROSCAN* ARTERIOGRA* PERFUSION PORTAL*"}};

/// The rows whose phrases the text has, in its order.
template <const auto& rows>
auto rows_in(std::span<const Token> tokens) {
  static const PhraseIndex index(rows);
  std::vector<decltype(&rows[0])> out;
  while (!tokens.empty()) {
    const auto match = index.find(tokens);
    if (match.length > 0) out.push_back(&rows[match.row]);
    tokens = tokens.subspan(std::max<std::size_t>(match.length, 1));
  }
  return out;
}

/// Terms that overlap name one part: "rachis" and "cervical".
void add_part(std::vector<BodyParts>& parts, BodyParts part) {
  const auto same = std::ranges::find_if(parts, [&](BodyParts one) { return (one & part) != 0; });
  if (same == parts.end()) {
    if (part != 0) parts.push_back(part);
  } else if (*same != body::all) {
    *same &= part;
  }
}

void add_worded_parts(std::vector<BodyParts>& parts, std::span<const Token> tokens) {
  for (const AnatomyRow* row : rows_in<anatomy_rows>(tokens)) {
    add_part(parts, row->parts);
    add_part(parts, row->further);
  }
}

BodyParts parts_of(Region region) {
  for (const auto& [one, parts] : region_parts) {
    if (one == region) return parts;
  }
  return 0;
}

BodyParts union_of(const std::vector<BodyParts>& parts) {
  BodyParts all = 0;
  for (const BodyParts part : parts) all |= part;
  return all;
}

/// "IRM hépatique", but not "IRM de l'abdomen et du foie".
bool names_only_abdominal_organs(std::string_view wording) {
  auto rows = rows_in<anatomy_rows>(tokens_of(wording));
  std::erase_if(rows, [](auto* row) { return ((row->parts | row->further) & body::abdomen) == 0; });
  return !rows.empty() &&
         std::ranges::count(rows, abdominal_organs, &AnatomyRow::phrases) == std::ssize(rows);
}

/// An angiogram of the brain usually takes in the arteries of the neck, and the reverse. An
/// exam of the abdomen usually takes in the pelvis, but not the reverse.
BodyParts covered_by(const Procedure& procedure) {
  constexpr BodyParts arteries = body::brain | body::neck;
  BodyParts named = union_of(procedure.parts);
  if ((named & body::abdomen) != 0 && !names_only_abdominal_organs(procedure.wording))
    named |= body::pelvis;
  if ((named & arteries) == 0) return named;
  const bool is_vascular = std::ranges::any_of(tokens_of(procedure.wording), [](const Token& one) {
    return one.text.starts_with("ANGIO") || one.text == "VAISSEAUX" || one.text == "CTA" ||
           one.text == "AVC";
  });
  return is_vascular ? named | arteries : named;
}

Region region_of(BodyParts named) {
  for (const auto& [region, parts] : region_parts) {
    const bool covers = parts == body::all ? named == parts : named != 0 && (named & ~parts) == 0;
    if (covers) return region;
  }
  return Region::unknown;
}

/// A CCAM imaging code has two letters for the anatomy, Q, one for the technique and three digits.
void complete_from_ccam(Procedure& procedure) {
  const std::string code = support::upper_case(procedure.code);
  if (code.size() < 7 || code[2] != 'Q' || code.find_first_not_of("0123456789", 4) < 7) return;
  for (const AnatomyRow& row : anatomy_rows) {
    if (procedure.parts.empty() && row.ccam.find(code.substr(0, 2)) != row.ccam.npos)
      procedure.parts = {row.parts};
  }
  const char technique = code[3];
  if (procedure.modality == Modality::unknown) {
    if (technique == 'N') procedure.modality = Modality::mr;
    if (technique == 'M') procedure.modality = Modality::us;
  }
  if (procedure.injection == Injection::unknown) {
    if (technique == 'H' || technique == 'J') procedure.injection = Injection::yes;
    if (technique == 'K' || technique == 'N') procedure.injection = Injection::no;
  }
}

/// "Sans et avec injection" and "angioscanner" inject; "+/- injection" is unknown.
Injection injection_among(std::span<const Token> tokens) {
  bool is_negated = false, is_denied = false, is_stated = false, is_implied = false;
  for (const ContrastRow* row : rows_in<contrast_rows>(tokens)) {
    const Contrast said = row->contrast;
    if (said == Contrast::optional) return Injection::unknown;
    if (said == Contrast::without || said == Contrast::with) is_negated = said == Contrast::without;
    is_denied |= said == Contrast::denied || (said == Contrast::agent && is_negated);
    // "Sans injection puis angioscanner", but not "angio-IRM sans injection".
    is_stated |=
        said == Contrast::stated ||
        (!is_negated && (said == Contrast::agent || (said == Contrast::implied && is_denied)));
    is_implied |= said == Contrast::implied;
  }
  // Catalogues cut their labels short: "TDM CRANE SANS".
  const std::string last = tokens.empty() ? "" : tokens.back().text;
  if (is_stated || last == "AVEC") return Injection::yes;
  if (!is_denied && last != "SANS" && last != "SS" && last != "WO")
    return is_implied ? Injection::yes : Injection::unknown;
  const bool goes_on = std::ranges::any_of(
      tokens, [](const Token& one) { return one.text == "PUIS" || one.text == "THEN"; });
  return is_implied || goes_on ? Injection::unknown : Injection::no;
}

}  // namespace

Procedure completed(Procedure stated, std::string_view anatomy) {
  const std::vector<Token> tokens = tokens_of(stated.wording);
  const auto modalities = rows_in<modality_rows>(tokens);
  if (stated.modality == Modality::unknown && !modalities.empty())
    stated.modality = modalities.front()->modality;
  if (stated.injection == Injection::unknown) stated.injection = injection_among(tokens);
  add_worded_parts(stated.parts, tokens);
  complete_from_ccam(stated);
  add_worded_parts(stated.parts, tokens_of(anatomy));
  if (stated.parts.empty()) add_part(stated.parts, parts_of(stated.region));
  if (stated.region == Region::unknown) stated.region = region_of(union_of(stated.parts));
  return stated;
}

bool are_different(Modality one, Modality other) {
  const auto family = [](Modality modality) {
    return modality == Modality::dx ? Modality::cr : modality;
  };
  return one != Modality::unknown && other != Modality::unknown && family(one) != family(other);
}

bool have_different_parts(const Procedure& one, const Procedure& other) {
  const auto exceeds = [](const Procedure& a, const Procedure& b) {
    const BodyParts covered = covered_by(b);
    // Catalogues also word the whole body as a list of its parts.
    constexpr BodyParts least = body::brain | body::chest | body::abdomen;
    if (union_of(a.parts) == body::all) return (covered & least) != least;
    return std::ranges::any_of(a.parts, [&](BodyParts part) { return (part & covered) == 0; });
  };
  return !one.parts.empty() && !other.parts.empty() && (exceeds(one, other) || exceeds(other, one));
}

bool is_outside(const Procedure& procedure, Region region) {
  return region != Region::unknown && region != procedure.region && !procedure.parts.empty() &&
         (union_of(procedure.parts) & parts_of(region)) == 0;
}

Injection injection_of(const Protocol& protocol) {
  return protocol.injection == Injection::unknown ? injection_among(tokens_of(protocol.name))
                                                  : protocol.injection;
}

}  // namespace vigie::clinical
