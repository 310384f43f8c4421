#include "messages/clinical/difference.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>

#include "messages/clinical/words.hpp"
#include "messages/types/node/relevance.hpp"

namespace vigie::clinical {
namespace {

struct ImpactRow {
  Difference difference;
  Impact impact;
  Concern concern;
};
/// Whatever is not listed is updated quietly.
constexpr ImpactRow impact_table[] = {
    {Difference::new_hazard, Impact::stop, Concern::hazard},
    {Difference::worse_hazard, Impact::stop, Concern::hazard},
    {Difference::unclear_hazard, Impact::inform, Concern::hazard},
    {Difference::lifted_hazard, Impact::inform, Concern::hazard},
    {Difference::other_side, Impact::stop, Concern::side},
    {Difference::omitted_side, Impact::stop, Concern::side},
    {Difference::other_modality, Impact::stop, Concern::modality},
    {Difference::other_region, Impact::stop, Concern::region},
    {Difference::other_injection, Impact::stop, Concern::injection},
    {Difference::omitted_injection, Impact::inform, Concern::injection},
    {Difference::unknown_procedure, Impact::stop, Concern::procedure},
    {Difference::other_question, Impact::inform, Concern::question},
    {Difference::new_information, Impact::inform, Concern::other},
    {Difference::other_patient, Impact::stop, Concern::patient},
    {Difference::corrected_identity, Impact::inform, Concern::patient},
    {Difference::cancellation, Impact::stop, Concern::cancellation},
    {Difference::raised_urgency, Impact::stop, Concern::urgency},
    {Difference::lowered_urgency, Impact::inform, Concern::urgency},
    {Difference::contrary_status, Impact::stop, Concern::status},
    {Difference::other_status, Impact::inform, Concern::status},
    {Difference::other_contact, Impact::inform, Concern::contact},
    {Difference::set_aside, Impact::stop, Concern::set_aside}};
static_assert(std::size(impact_table) == static_cast<std::size_t>(Difference::set_aside) + 1);

void compare_hazards(const Facts& before, const Facts& after, std::vector<Change>& out) {
  const KnownHazards earlier(before.hazards), later(after.hazards);
  for (const Hazard& hazard : after.hazards) {
    if (const auto added = added_by(hazard, earlier)) out.push_back({*added, &hazard});
  }
  for (const Hazard& hazard : before.hazards) {
    if (added_by(hazard, later) == Difference::new_hazard)
      out.push_back({Difference::lifted_hazard, &hazard});
  }
}

std::optional<Difference> side_difference(const Facts& before, const Facts& after) {
  const Side known = before.procedure.side, stated = after.procedure.side;
  if (stated == Side::none && known != Side::none) return Difference::omitted_side;
  const auto is_one = [](Side side) { return side == Side::left || side == Side::right; };
  const bool is_question_reversed = is_one(before.question_side) && is_one(after.question_side) &&
                                    before.question_side != after.question_side &&
                                    after.question_side != known;
  const bool is_expected =
      stated == known || (known == Side::none && stated == before.question_side);
  return is_expected && !is_question_reversed ? std::nullopt
                                              : std::optional(Difference::other_side);
}

bool are_opposed(Injection one, Injection other) {
  return one != Injection::unknown && other != Injection::unknown && one != other;
}

std::optional<Difference> injection_difference(const Procedure& known, const Procedure& stated,
                                               const Protocol* protocol) {
  // A system may change the code and leave the wording.
  const bool is_recoded =
      known.wording == stated.wording &&
      are_opposed(completed({known.code, {}}).injection, completed({stated.code, {}}).injection);
  if (is_recoded || are_opposed(known.injection, stated.injection))
    return Difference::other_injection;
  const bool is_first_stated = known.injection == Injection::unknown && protocol != nullptr;
  if (!is_first_stated || !are_opposed(injection_of(*protocol), stated.injection))
    return std::nullopt;
  return stated.injection == Injection::yes ? Difference::other_injection
                                            : Difference::omitted_injection;
}

/// The hospital has only added the parts that the protocol names.
bool follows_protocol(const Procedure& known, const Procedure& stated, const Protocol* protocol) {
  if (protocol == nullptr || stated.parts.size() <= known.parts.size()) return false;
  Procedure planned = completed({{}, protocol->name});
  planned.parts.insert(planned.parts.end(), known.parts.begin(), known.parts.end());
  return !have_different_parts(planned, stated);
}

/// The hospital has only adopted one of the codes that the protocol performs. One code can cover
/// several joints, so the part that was ordered must remain.
bool is_recoded_to_protocol(const Procedure& known, const Procedure& stated,
                            const Protocol* protocol) {
  if (!protocol || known.code == stated.code ||
      !std::ranges::contains(protocol->procedure_codes, stated.code))
    return false;
  const bool keeps_parts = std::ranges::all_of(known.parts, [&](BodyParts part) {
    return std::ranges::any_of(stated.parts, [&](BodyParts one) { return (one & part) != 0; });
  });
  const bool adds_no_part =
      !have_different_parts(known, stated) || follows_protocol(known, stated, protocol);
  return keeps_parts && adds_no_part && !are_different(protocol->modality, stated.modality) &&
         !are_opposed(injection_of(*protocol), stated.injection);
}

/// A changed procedure. Its other fields may be left over from an earlier message, so the two acts
/// (code and wording) are also compared alone.
struct ProcedureChange {
  const Procedure &known, &stated;
  const Protocol* protocol;
  Procedure known_act = completed({known.code, known.wording});
  Procedure stated_act = completed({stated.code, stated.wording});

  bool has_other_modality() const {
    const Modality expected =
        known.modality == Modality::unknown && protocol ? protocol->modality : known.modality;
    if (are_different(expected, stated.modality)) return true;
    return known_act.modality != stated_act.modality &&
           are_different(expected, stated_act.modality);
  }

  bool has_other_region() const {
    const bool changes_only_region =
        known.region != stated.region && known.wording == stated.wording;
    if (changes_only_region && is_outside(known, stated.region)) return true;
    const bool has_other_parts =
        have_different_parts(known, stated) || have_different_parts(known_act, stated_act);
    if (has_other_parts && !follows_protocol(known, stated, protocol)) return true;
    // Without a known part, only the protocol says what is scanned.
    return known.parts.empty() && protocol && is_outside(stated, protocol->region);
  }

  bool is_same_act() const {
    if (known.wording.empty() || stated.wording.empty()) return true;
    if (normalised(known.wording) == normalised(stated.wording)) return true;
    return !known.code.empty() && normalised(known.code) == normalised(stated.code);
  }

  bool is_comparable() const {
    if (stated_act.parts.empty()) return false;
    if (!known.parts.empty()) return true;
    return protocol && protocol->region != Region::unknown;
  }

  /// @param found The impact of the differences that were recognised.
  bool needs_person(Impact found) const {
    if (protocol) {
      if (std::ranges::contains(protocol->procedure_codes, stated.code)) return false;
      // Another national code is another act, even if the wording shows no difference.
      if (has_other_national_code(known, stated) && found != Impact::stop) return true;
    }
    return !is_same_act() && !is_comparable();
  }
};

void compare_procedures(const Procedure& known, const Procedure& stated, const Protocol* protocol,
                        std::vector<Change>& out) {
  if (is_recoded_to_protocol(known, stated, protocol)) return;
  const auto first = std::ssize(out);
  const ProcedureChange change{known, stated, protocol};
  if (change.has_other_modality()) out.push_back({Difference::other_modality});
  if (change.has_other_region()) out.push_back({Difference::other_region});
  if (const auto difference = injection_difference(known, stated, protocol))
    out.push_back({*difference});
  if (change.needs_person(assess({out.begin() + first, out.end()}).impact))
    out.push_back({Difference::unknown_procedure});
}

/// Of the texts that only inform. hl7::new_texts() decides what must be acknowledged.
bool has_new_text(const Facts& before, const std::vector<std::string>& texts) {
  KnownTexts known;
  for (const std::string& text : before.questions) known.add(text);
  for (const std::string& text : before.information) known.add(text);
  return std::ranges::any_of(texts, [&](const std::string& text) { return known.is_new(text); });
}

}  // namespace

Assessment assess(Difference difference) {
  const ImpactRow& row = *std::ranges::find(impact_table, difference, &ImpactRow::difference);
  return {row.impact, Concerns::of(row.concern)};
}

Assessment assess(const std::vector<Change>& changes) {
  Assessment out{Impact::quiet};
  for (const Change& change : changes) out.add(assess(change.difference));
  return out;
}

std::string comparable_text(std::string_view text) {
  std::string out = " ";
  for (const Token& token : tokens_of(text)) {
    const std::string_view source = text.substr(token.begin, token.end - token.begin);
    const bool is_foreign = token.text == "!" && source.size() > 1 && source != "•";
    if (token.is_word() || token.is_number() || token.text.find_first_of("<>+?") == 0) {
      out.append(token.text) += ' ';
    } else if (is_foreign || token.text == "@") {
      out.append(source) += ' ';
    }
  }
  return out;
}

void KnownTexts::add(std::string_view text) {
  const std::string words = comparable_text(text);
  by_size_.emplace(words.size(), words);
}

bool KnownTexts::is_new(std::string_view text) const {
  std::string rest = comparable_text(text);
  for (const auto& [size, one] : by_size_) {
    if (const auto at = rest.find(one); at != rest.npos) rest.replace(at, size, " ");
  }
  return rest != " ";
}

bool has_other_national_code(const Procedure& known, const Procedure& stated) {
  return !known.system.empty() && known.system == stated.system && known.code != stated.code;
}

KnownHazards::KnownHazards(const std::vector<Hazard>& hazards) {
  for (const Hazard& hazard : hazards) add(hazard);
}

void KnownHazards::add(const Hazard& hazard) {
  const auto raise = [&](const std::string& subject) {
    if (hazard.grade > grade(hazard.kind, subject)) grades_[{hazard.kind, subject}] = hazard.grade;
  };
  raise({});
  std::ranges::for_each(hazard.subjects, raise);
  texts_.emplace(hazard.kind, normalised(hazard.text));
  renal_percent_ = std::max(renal_percent_, hazard.renal_percent);
}

Grade KnownHazards::grade(HazardKind kind, const std::string& subject) const {
  const auto at = grades_.find({kind, subject});
  return at == grades_.end() ? Grade::absent : at->second;
}

bool KnownHazards::has_text_of(const Hazard& hazard) const {
  return texts_.contains({hazard.kind, normalised(hazard.text)});
}

std::optional<Difference> added_by(const Hazard& hazard, const KnownHazards& known) {
  const int percent = hazard.renal_percent > 0 ? known.worst_renal_percent() : 0;
  if (hazard.grade < Grade::possible) {
    const bool has_doubled = percent > 0 && hazard.renal_percent >= 2 * percent;
    const bool is_new =
        has_doubled || (hazard.grade == Grade::unclear && !known.has_text_of(hazard));
    return is_new ? std::optional(Difference::unclear_hazard) : std::nullopt;
  }
  Grade grade = known.grade(hazard.kind);
  if (hazard.kind == HazardKind::pregnancy && grade >= Grade::present) return std::nullopt;
  Grade highest = hazard.subjects.empty() ? grade : Grade::absent;
  for (const std::string& subject : hazard.subjects) {
    const Grade of_subject = known.grade(hazard.kind, subject);
    grade = std::min(grade, of_subject);
    highest = std::max(highest, of_subject);
  }
  if (grade < Grade::possible) return Difference::new_hazard;
  // In a list of allergens, the severity may belong to any of them.
  bool is_worse = hazard.grade > (grade >= Grade::present ? highest : grade);
  if (percent >= 100) {
    is_worse = (is_worse && grade < Grade::present) || hazard.renal_percent * 4 >= percent * 5;
  }
  return is_worse ? std::optional(Difference::worse_hazard) : std::nullopt;
}

std::vector<Change> compare(const Facts& before, const Facts& after, const Protocol* protocol) {
  std::vector<Change> out;
  compare_hazards(before, after, out);
  if (const auto difference = side_difference(before, after)) out.push_back({*difference});
  compare_procedures(before.procedure, after.procedure, protocol, out);
  if (before.questions != after.questions && has_new_text(before, after.questions))
    out.push_back({Difference::other_question});
  if (before.information != after.information && has_new_text(before, after.information))
    out.push_back({Difference::new_information});
  return out;
}

bool may_inject(const Protocol& protocol) {
  const Injection injection = injection_of(protocol);
  if (injection != Injection::unknown) return injection == Injection::yes;
  return protocol.modality == Modality::ct || protocol.modality == Modality::mr ||
         protocol.modality == Modality::xa;
}

HazardTopic topic_of(HazardKind kind) {
  switch (kind) {
    case HazardKind::allergy:
      return HazardTopic::allergy;
    case HazardKind::renal:
      return HazardTopic::renal;
    case HazardKind::implant:
      return HazardTopic::implant;
    case HazardKind::pregnancy:
      return HazardTopic::pregnancy;
    case HazardKind::isolation:
    case HazardKind::precaution:
      break;
  }
  return HazardTopic::precaution;
}

bool bears_on(HazardKind kind, const Protocol& protocol) {
  const Exposure scan{may_inject(protocol), protocol.modality == Modality::mr};
  return relevance_of(topic_of(kind), scan) == Relevance::stops;
}

}  // namespace vigie::clinical
