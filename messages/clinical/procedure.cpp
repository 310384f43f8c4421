#include "messages/clinical/procedure.hpp"

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "messages/clinical/lexicon.hpp"
#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace {

constexpr std::pair<Region, BodyParts> region_parts[] = {
    {Region::head, body::head},
    {Region::neck, body::neck},
    {Region::chest, body::chest | body::breast},
    {Region::abdomen_pelvis, body::belly},
    {Region::spine, body::spine},
    {Region::limb, body::limb},
    {Region::whole_body, body::all}};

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
  for (const PhraseMatch& match : lexicon().matches("part", tokens)) {
    for (const BodyParts part : match.row->parts) add_part(parts, part);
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
  auto named = lexicon().matches("part", tokens_of(wording));
  std::erase_if(named, [](auto& one) { return (union_of(one.row->parts) & body::abdomen) == 0; });
  return !named.empty() &&
         std::ranges::all_of(named, [](auto& one) { return one.row->name == "abdominal organ"; });
}

/// An angiogram of the brain usually takes in the arteries of the neck, and the reverse. An
/// exam of the abdomen usually takes in the pelvis, but not the reverse.
BodyParts covered_by(const Procedure& procedure) {
  constexpr BodyParts arteries = body::brain | body::neck;
  BodyParts named = union_of(procedure.parts);
  if ((named & body::abdomen) != 0 && !names_only_abdominal_organs(procedure.wording))
    named |= body::pelvis;
  if ((named & arteries) == 0) return named;
  return has_phrase("vascular", tokens_of(procedure.wording)) ? named | arteries : named;
}

Region region_of(BodyParts named) {
  for (const auto& [region, parts] : region_parts) {
    const bool covers = parts == body::all ? named == parts : named != 0 && (named & ~parts) == 0;
    if (covers) return region;
  }
  return Region::unknown;
}

/// "Sans et avec injection" and "angioscanner" inject; "+/- injection" is unknown.
Injection injection_among(std::span<const Token> tokens) {
  bool is_negated = false, is_denied = false, is_stated = false, is_implied = false;
  for (const PhraseMatch& match : lexicon().matches("contrast", tokens)) {
    const Contrast listed = match.row->contrast;
    if (listed == Contrast::optional) return Injection::unknown;
    if (listed == Contrast::without || listed == Contrast::with)
      is_negated = listed == Contrast::without;
    is_denied |= listed == Contrast::denied || (listed == Contrast::agent && is_negated);
    // "Sans injection puis angioscanner", but not "angio-IRM sans injection".
    is_stated |=
        listed == Contrast::stated ||
        (!is_negated && (listed == Contrast::agent || (listed == Contrast::implied && is_denied)));
    is_implied |= listed == Contrast::implied;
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

/// A CCAM imaging code has two letters for the anatomy, Q, one for the technique and three digits.
/// @return Its letters, as the lexicon lists them.
std::vector<Token> ccam_phrases(std::string_view written) {
  const std::string code = support::upper_case(written);
  if (code.size() < 7 || code[2] != 'Q' || code.find_first_not_of("0123456789", 4) < 7) return {};
  if (code[0] > 'Q' && code[0] != 'Z') return {};  // no such chapter: "REQM001" is a local code
  return tokens_of("CCAM " + code.substr(0, 2) + "xx CCAM " + code.substr(0, 4) + " CCAM xxQ" +
                   code[3]);
}

void complete_technique(Procedure& procedure, Tokens tokens) {
  // An ultrasound is refused, so "écho non contributive, scanner" must not count as one.
  constexpr Modality yielding[] = {Modality::unknown, Modality::us, Modality::cr};
  Modality named = Modality::unknown;
  for (const PhraseMatch& match : lexicon().matches("modality", tokens)) {
    const Modality later = match.row->modality;
    if (std::ranges::find(yielding, later) > std::ranges::find(yielding, named)) named = later;
  }
  if (procedure.modality == Modality::unknown) procedure.modality = named;
  if (procedure.injection == Injection::unknown) procedure.injection = injection_among(tokens);
}

}  // namespace

Procedure completed(Procedure stated, std::string_view anatomy) {
  const std::vector<Token> worded = tokens_of(stated.wording), coded = ccam_phrases(stated.code);
  complete_technique(stated, worded);
  complete_technique(stated, coded);
  add_worded_parts(stated.parts, worded);
  if (const PhraseMatch part = lexicon().match("part", coded); part && stated.parts.empty())
    stated.parts = part.row->parts;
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
