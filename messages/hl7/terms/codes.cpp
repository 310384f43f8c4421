#include "messages/hl7/terms/codes.hpp"

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <string>
#include <utility>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t words_max = 8;

char upper(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }

struct ModalityCode {
  std::string_view code;
  Modality modality;
};
constexpr ModalityCode modality_codes[] = {
    {"CT", Modality::ct},     {"MR", Modality::mr},         {"CR", Modality::cr},
    {"DX", Modality::dx},     {"US", Modality::us},         {"XA", Modality::xa},
    {"NM", Modality::nm},     {"PT", Modality::pt},         {"MG", Modality::mg},
    {"OT", Modality::other},  {"RUS", Modality::us},        {"OUS", Modality::us},
    {"CUS", Modality::us},    {"VUS", Modality::us},        {"NMR", Modality::mr},
    {"NMS", Modality::nm},    {"RX", Modality::cr},         {"RF", Modality::other},
    {"IVUS", Modality::us},   {"BMD", Modality::other},     {"ECG", Modality::other},
    {"EPS", Modality::other}, {"ES", Modality::other},      {"GM", Modality::other},
    {"IO", Modality::other},  {"IVOCT", Modality::other},   {"OCT", Modality::other},
    {"OP", Modality::other},  {"OPT", Modality::other},     {"PX", Modality::other},
    {"RG", Modality::other},  {"RTIMAGE", Modality::other}, {"SM", Modality::other},
    {"TG", Modality::other},  {"XC", Modality::other},      {"HD", Modality::other}};

bool fits(std::string_view pattern, std::string_view word) {
  return pattern.ends_with('*') ? word.starts_with(pattern.substr(0, pattern.size() - 1))
                                : word == pattern;
}

/// Of the code or phrase with which `tokens` begin.
Modality leading_modality(clinical::Tokens tokens) {
  if (tokens.empty()) return Modality::unknown;
  const auto* code = std::ranges::find(modality_codes, tokens[0].text, &ModalityCode::code);
  if (code != std::end(modality_codes)) return code->modality;
  clinical::PhraseMatch match = clinical::lexicon().match("modality", tokens);
  if (!match) match = clinical::lexicon().match("modality field", tokens);
  return match ? match.row->modality : Modality::unknown;
}

struct UrgencyWord {
  std::string_view word;
  int haste;  ///< as haste_of_word() gives it
};
/// HL7 tables 0485 and 0027, and what people type for them; `*` stands for any end.
constexpr UrgencyWord urgency_words[] = {{"S", 3},
                                         {"ST", 3},
                                         {"STAT", 3},
                                         {"IMMEDIAT*", 3},
                                         {"VITAL*", 3},
                                         {"ABSOLUE", 3},
                                         {"UA", 3},
                                         {"AVC", 3},
                                         {"DECHO*", 3},
                                         {"POLYTRAUMA*", 3},
                                         {"THROMBO*", 3},
                                         {"DANS L HEURE", 3},
                                         {"A", 2},
                                         {"ASAP", 2},
                                         {"TU", 2},
                                         {"AS SOON AS POSSIBLE", 2},
                                         {"TRES URGENT*", 2},
                                         {"ALERTE", 2},
                                         {"CRITIQUE", 2},
                                         {"CRITICAL", 2},
                                         {"U", 1},
                                         {"URGENT*", 1},
                                         {"URGENCE*", 1},
                                         {"URG", 1},
                                         {"UR", 1},
                                         {"RELATIVE", 1},
                                         {"HIGH", 1},
                                         {"HAUTE", 1},
                                         {"ELEVEE", 1},
                                         {"PRIORITAIRE", 1},
                                         {"R", 0},
                                         {"P", 0},
                                         {"C", 0},
                                         {"T", 0},
                                         {"ROUTINE", 0},
                                         {"NORMAL*", 0},
                                         {"NON URGENT*", 0},
                                         {"PROGRAMME*", 0},
                                         {"BASSE", 0},
                                         {"FAIBLE", 0},
                                         {"LOW", 0},
                                         {"DIFFERE*", 0},
                                         {"ELECTI*", 0},
                                         {"STANDARD", 0},
                                         {"HABITUEL*", 0},
                                         {"PREOP*", 0},
                                         {"PRE OP*", 0},
                                         {"CALLBACK", 0},
                                         {"TIMING CRITICAL", 0},
                                         {"", 0}};

/// TM15: within 15 minutes (table 0485). Up to an hour it is as S, later as a routine; -1: no such.
int haste_of_interval(std::string_view word) {
  constexpr std::pair<std::string_view, int> units[] = {{"TS", 3600}, {"TM", 60}, {"TH", 1},
                                                        {"TD", 0},    {"TW", 0},  {"TL", 0}};
  const std::string_view digits = word.substr(std::min<std::size_t>(2, word.size()));
  if (digits.empty() || !support::all_digits(digits)) {
    return -1;
  }
  constexpr std::size_t digits_max = 4;
  const int count = support::parse_number<int>(digits).value_or(0);
  for (const auto& [unit, an_hour] : units) {
    if (word.starts_with(unit)) {
      return digits.size() <= digits_max && count <= an_hour ? 3 : 0;
    }
  }
  return -1;
}

/// 3: at once, 2: as soon as possible, 1: urgent, 0: routine; -1: not known.
int haste_of_word(std::string_view word) {
  for (const auto& [known, haste] : urgency_words) {
    const std::size_t last = known.size() - (known.empty() ? 0 : 1);
    const bool ends_there = word.find(' ', last) == std::string_view::npos;
    if (ends_there && fits(known, word)) {
      return haste;
    }
  }
  return haste_of_interval(word);
}

bool is_any_of(std::string_view word, std::initializer_list<std::string_view> patterns) {
  return std::any_of(patterns.begin(), patterns.end(),
                     [&](std::string_view pattern) { return fits(pattern, word); });
}

/// Of a phrase that is not known as a whole, the most urgent word: "Urgent, AVC". One or two
/// letters are no word there, and "pas d'urgence" is not urgent: a negation is of the word behind
/// it. What was ruled out, "vitale exclue", is urgent still.
int haste_of(std::string_view code) {
  const std::string phrase = capitals(code);
  int haste = haste_of_word(phrase);
  if (haste >= 0) {
    return haste;
  }
  bool is_denied = false;
  for (const std::string_view word : split(phrase, ' ', words_max)) {
    if (word.size() < 3) {
      continue;
    }
    if (is_any_of(word, {"NON", "NOT", "PAS", "PEU", "RIEN", "SANS", "AUCUN*"})) {
      is_denied = true;
    } else if (is_any_of(word, {"EXCLU*", "ECARTE*", "ELIMINE*"})) {
      haste = std::min(haste, 1);
    } else {
      const int said = haste_of_word(word);
      haste = std::max(haste, is_denied ? std::min(said, 0) : said);
      is_denied = false;
    }
  }
  return haste;
}

struct RegionCode {
  std::string_view concept_id;
  Region region;
};
/// DICOM PS3.16 annex L and the value set of the French teleradiology volume.
constexpr RegionCode region_codes[] = {
    {"774007", Region::head},               // head and neck
    {"69536005", Region::head},             // head
    {"12738006", Region::head},             // brain
    {"89546000", Region::head},             // skull
    {"89545001", Region::head},             // face
    {"371398005", Region::head},            // eye region
    {"45048000", Region::neck},             // neck
    {"417437006", Region::chest},           // neck and chest
    {"51185008", Region::chest},            // chest
    {"816094009", Region::chest},           // chest
    {"80891009", Region::chest},            // heart
    {"39607008", Region::chest},            // lung
    {"416550000", Region::chest},           // chest and abdomen
    {"818981001", Region::abdomen_pelvis},  // abdomen
    {"113345001", Region::abdomen_pelvis},  // abdomen
    {"818983003", Region::abdomen_pelvis},  // abdomen
    {"818982008", Region::abdomen_pelvis},  // abdomen and pelvis
    {"416949008", Region::abdomen_pelvis},  // abdomen and pelvis
    {"12921003", Region::abdomen_pelvis},   // pelvis
    {"816092008", Region::abdomen_pelvis},  // pelvis
    {"416775004", Region::abdomen_pelvis},  // chest, abdomen and pelvis
    {"10200004", Region::abdomen_pelvis},   // liver
    {"64033007", Region::abdomen_pelvis},   // kidney
    {"421060004", Region::spine},           // vertebral column
    {"122494005", Region::spine},           // cervical
    {"122495006", Region::spine},           // thoracic
    {"122496007", Region::spine},           // lumbar
    {"54735007", Region::spine},            // sacrum
    {"66019005", Region::limb},             // limb
    {"53120007", Region::limb},             // upper limb
    {"61685007", Region::limb},             // lower limb
    {"16982005", Region::limb},             // shoulder
    {"40983000", Region::limb},             // arm
    {"127949000", Region::limb},            // elbow
    {"16953009", Region::limb},             // elbow joint
    {"14975008", Region::limb},             // forearm
    {"8205005", Region::limb},              // wrist
    {"85562004", Region::limb},             // hand
    {"29836001", Region::limb},             // hip
    {"68367000", Region::limb},             // thigh
    {"72696002", Region::limb},             // knee
    {"30021000", Region::limb},             // leg
    {"344001", Region::limb},               // ankle
    {"70258002", Region::limb},             // ankle joint
    {"56459004", Region::limb},             // foot
    {"38266002", Region::whole_body},       // entire body
    {"416152001", Region::whole_body},      // neck, chest, abdomen and pelvis
};

}  // namespace

bool same_text(std::string_view a, std::string_view b) {
  if (a.size() != b.size()) {
    return false;
  }
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (upper(a[i]) != upper(b[i])) {
      return false;
    }
  }
  return true;
}

bool is_in_capitals(std::string_view word) {
  const std::string plain = encode(word, Charset::ascii);
  return std::ranges::none_of(plain, support::is_lower) &&
         std::ranges::count_if(plain, support::is_upper) > 1;
}

std::string capitals(std::string_view text) {
  std::string out;
  for (const char c : encode(text, Charset::ascii)) {
    const char capital = upper(c);
    if ((capital >= 'A' && capital <= 'Z') || (c >= '0' && c <= '9')) {
      out.push_back(capital);
    } else if (!out.empty() && out.back() != ' ') {
      out.push_back(' ');
    }
  }
  if (out.ends_with(' ')) {
    out.pop_back();
  }
  return out;
}

Modality modality_of_code(std::string_view code) {
  std::string joined = capitals(code);  // "U.S."
  std::vector<clinical::Token> words;
  for (std::string& word : support::split(joined, " ")) words.push_back({std::move(word)});
  std::erase(joined, ' ');
  Modality modality = Modality::unknown;
  for (std::size_t i = 0; modality == Modality::unknown && i < std::min(words.size(), words_max);
       ++i)
    modality = leading_modality(clinical::Tokens(words).subspan(i));
  if (modality != Modality::unknown || joined.empty()) return modality;
  return leading_modality(std::vector<clinical::Token>{{joined}});
}

bool is_modality_name(std::string_view text, Modality modality) {
  const std::string word = capitals(text);
  const std::vector<clinical::Token> tokens = clinical::tokens_of(word);
  const bool is_code = std::ranges::contains(modality_codes, word, &ModalityCode::code);
  const bool is_name =
      !tokens.empty() && clinical::phrase_length("modality name", tokens) == tokens.size();
  return (is_code || is_name) && leading_modality(tokens) == modality &&
         (modality != Modality::other || word == "OT");
}

Region region_of_code(std::string_view concept_id) {
  for (const auto& [known, region] : region_codes) {
    if (known == concept_id) {
      return region;
    }
  }
  return Region::unknown;
}

Side side_of_code(std::string_view concept_id) {
  if (concept_id == "24028007") {
    return Side::right;
  }
  if (concept_id == "7771000") {
    return Side::left;
  }
  return concept_id == "51440002" ? Side::both : Side::none;
}

AskedUrgency urgency_of_code(std::string_view code, std::string_view patient_class) {
  const int haste = haste_of(code);
  if (haste >= 2) {
    return {Urgency::p1, haste == 3, false};
  }
  // Whoever wrote a word that nobody knows had a reason to.
  if (haste != 0) {
    return {Urgency::p2, false, true};
  }
  const bool lifted = same_text(patient_class, "E") || same_text(patient_class, "I");
  return {lifted ? Urgency::p2 : Urgency::p3, false, false};
}

bool is_known_priority(std::string_view code) { return haste_of(code) >= 0; }

bool is_urgency_word(std::string_view code) {
  const std::string word = capitals(code);
  const bool says_why = is_any_of(word, {"AVC", "DECHO*", "POLYTRAUMA*", "THROMBO*", "ALERTE",
                                         "CRITI*", "VITAL*", "PREOP*", "PRE OP*", "TIMING*"});
  const bool is_deadline = haste_of_interval(word) == 0;
  return !word.empty() && haste_of_word(word) >= 0 && !says_why && !is_deadline;
}

bool is_more_urgent(std::string_view code, std::string_view other) {
  const auto rank = [](std::string_view text) {
    const int haste = haste_of(text);
    const bool is_number = support::all_digits(text);
    return haste >= 0 ? 2 * haste : is_number ? -1 : 1;
  };
  return rank(code) > rank(other);
}

}  // namespace vigie::hl7
