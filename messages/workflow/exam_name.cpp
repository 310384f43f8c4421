#include "messages/workflow/exam_name.hpp"

#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {

std::string exam_name(Modality modality, Region region, std::string_view procedure,
                      Language language) {
  const std::string words = hl7::procedure_words(procedure);
  const std::string technique = label(Group::modality, name_of(modality), language);
  const std::string part =
      region == Region::unknown ? "" : label(Group::region, name_of(region), language);
  std::string kind = support::join_filled({technique, part}, " ");
  if (words.empty()) return kind;
  const clinical::Procedure worded = clinical::completed({.code = {}, .wording = words});
  const Modality named = hl7::modality_of_code(words);
  const bool is_obscure = named == Modality::unknown && worded.parts.empty();
  if (is_obscure || clinical::are_different(named, modality) ||
      clinical::is_outside(worded, region)) {
    return kind.empty() ? words : kind + " (" + words + ')';
  }
  return support::join_filled({named == Modality::unknown ? technique : "", words,
                               hl7::is_modality_name(words, named) ? part : ""},
                              " ");
}

}  // namespace vigie::presentation
