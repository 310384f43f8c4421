#include "messages/types/assessment.hpp"

#include <cstddef>
#include <iterator>

namespace vigie {
namespace {

constexpr std::string_view impact_names[] = {"unassessed", "quiet", "inform", "stop"};
constexpr std::string_view concern_names[] = {
    "side",         "procedure", "modality", "region", "injection", "patient", "hazard",
    "cancellation", "urgency",   "question", "status", "contact",   "other",   "set_aside"};

}  // namespace

std::string_view name_of(Impact impact) {
  const auto at = static_cast<std::size_t>(impact);
  return at < std::size(impact_names) ? impact_names[at] : "?";
}

std::string_view name_of(Concern concern) {
  const auto at = static_cast<std::size_t>(concern);
  return at < std::size(concern_names) ? concern_names[at] : "?";
}

std::string_view flag_name(VitalCue cue) {
  if (cue == VitalCue::none) return "";
  return cue == VitalCue::procedure ? "vital_procedure" : "vital_question";
}

std::vector<Concern> list_of(Concerns concerns) {
  std::vector<Concern> list;
  for (std::size_t i = 0; i < std::size(concern_names); ++i) {
    if (concerns.contains(static_cast<Concern>(i))) list.push_back(static_cast<Concern>(i));
  }
  return list;
}

}  // namespace vigie
