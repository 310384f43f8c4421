#include "messages/workflow/vital_words.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "messages/clinical/lexicon.hpp"

namespace vigie::presentation {
namespace {

using clinical::lexicon;
using clinical::Token;
using clinical::Tokens;
using clinical::tokens_of;

/// The lexicon's name for the protocol's pathway. For one that it does not know, the first word of
/// the code that no ordinary protocol has: "DISSECTION" of "TDM-DISSECTION v1".
std::string pathway_of(const Protocol& protocol, const Directory& directory) {
  const auto known = lexicon().matches("pathway", tokens_of(protocol.code + ' ' + protocol.name));
  if (!known.empty()) return known.front().row->name;
  for (const Token& word : tokens_of(protocol.code.substr(0, protocol.code.rfind(" v")))) {
    const auto shares_word = [&](const Protocol& other) {
      return !other.vital && std::ranges::contains(tokens_of(other.code + ' ' + other.name),
                                                   word.text, &Token::text);
    };
    if (word.is_word() && !clinical::is_listed("modality", word.text) &&
        std::ranges::none_of(directory.protocols, shares_word))
      return word.text;
  }
  return {};
}

bool begins_history(const Token& word) {
  return word.text.starts_with("ATCD") || word.text.starts_with("ANTECEDENT") ||
         word.text == "HISTORY";
}

/// "ATCD : HTA, diabète, AVC." In "ATCD : HTA, AVC ?" or "..., AVC en cours" it is today's
/// question.
bool is_item_of_history(Tokens text, std::size_t at) {
  const auto ends_item = [](const Token& one) {
    return one.text == "," || one.text == "." || one.text == ";";
  };
  if (at == 0 || text[at - 1].text != ",") return false;
  if (at + 1 < text.size() && !ends_item(text[at + 1])) return false;
  while (at-- > 0) {
    if (begins_history(text[at])) return true;
    if (!text[at].is_word() && text[at].text != "," && text[at].text != ":") break;
  }
  return false;
}

/// A follow-up phrase counts if it begins at most two words before the pathway's name.
bool is_past_mention(Tokens text, std::size_t at) {
  if (is_item_of_history(text, at)) return true;
  for (std::size_t back = 0; back <= std::min<std::size_t>(at, 2); ++back) {
    if (!text[at - back].is_word() && text[at - back].text != ":") return false;
    if (lexicon().match("pathway follow-up", text.subspan(at - back))) return true;
  }
  return false;
}

/// At most VitalMention::question.
VitalMention mention_in(Tokens text, const std::string& pathway) {
  VitalMention strongest = VitalMention::none;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto match = lexicon().match("pathway", text.subspan(at));
    if ((match ? match.row->name : text[at].text) != pathway) continue;
    if (!is_past_mention(text, at)) return VitalMention::question;
    strongest = VitalMention::past;
  }
  return strongest;
}

bool has_technique(Tokens wording, const std::string& pathway) {
  return std::ranges::any_of(lexicon().matches("pathway technique", wording),
                             [&](const auto& match) { return match.row->name == pathway; });
}

bool is_only_vital_code(const std::string& code, const Protocol& protocol,
                        const Directory& directory) {
  const auto covers = [&](const Protocol& one) {
    return std::ranges::contains(one.procedure_codes, code);
  };
  return covers(protocol) && std::ranges::all_of(directory.protocols, [&](const Protocol& one) {
           return one.vital || !covers(one);
         });
}

/// "Trauma scan" or "TDM TAP trauma". An injury of one region is no polytrauma.
VitalMention unlocated_trauma(const clinical::Procedure& asked, Tokens wording) {
  const auto is_trauma = [](const Token& word) { return word.text.starts_with("TRAUMA"); };
  if (std::ranges::none_of(wording, is_trauma)) return VitalMention::none;
  if (asked.parts.empty() || asked.region == Region::whole_body) return VitalMention::procedure;
  return asked.region == Region::unknown ? VitalMention::question : VitalMention::none;
}

}  // namespace

VitalMention mention_of(const Protocol& protocol, const Directory& directory,
                        const clinical::Procedure& asked, std::string_view indication) {
  using enum VitalMention;
  const std::string pathway = pathway_of(protocol, directory);
  std::string label = asked.code + " ; " + asked.wording;
  std::ranges::replace(label, '_', ' ');
  const std::vector<Token> wording = tokens_of(label), reason = tokens_of(indication);
  const VitalMention in_question = mention_in(reason, pathway);
  // Details do not undo the name before them: "Scanner polytraumatisé, perte de contrôle".
  const auto begins_details = [](const Token& one) {
    return one.text == "," || begins_history(one);
  };
  const Tokens name(wording.begin(), std::ranges::find_if(wording, begins_details));
  if (clinical::has_phrase("pathway follow-up", name)) return in_question;
  if (mention_in(wording, pathway) == question) return procedure;
  if (clinical::has_phrase("pathway elective", wording)) return in_question;

  // A technique or a national code also serves planned exams: ACQN001 is any MRI of the brain.
  const bool is_technique = protocol.modality == Modality::ct && has_technique(wording, pathway);
  const bool is_coded = is_only_vital_code(asked.code, protocol, directory);
  if ((is_technique || is_coded) && in_question == question) return procedure;
  const bool is_bare_code = is_coded && asked.wording == asked.code;
  const bool is_planned = clinical::has_phrase("pathway elective", reason);
  if ((is_technique || is_bare_code) && !is_planned) return procedure;
  if (protocol.region != Region::whole_body) return in_question;
  return std::max(in_question, unlocated_trauma(asked, wording));
}

}  // namespace vigie::presentation
