// What the regulator knew of each hazard when giving a protocol, from level 11 on.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

namespace vigie {

/// `yes`: the patient has the hazard. The numbers are stable.
enum class CheckAnswer : std::uint8_t { unasked, no, yes, unknown };
inline constexpr std::string_view check_answer_names[] = {"unasked", "no", "yes", "unknown"};

struct Checklist {
  CheckAnswer allergy = {}, renal = {}, implant = {}, pregnancy = {};
  bool operator==(const Checklist&) const = default;
};

inline constexpr std::pair<std::string_view, CheckAnswer Checklist::*> check_items[] = {
    {"allergy", &Checklist::allergy},
    {"renal", &Checklist::renal},
    {"implant", &Checklist::implant},
    {"pregnancy", &Checklist::pregnancy}};

}  // namespace vigie
