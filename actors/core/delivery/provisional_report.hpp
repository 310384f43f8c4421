// A signed report that goes out as preliminary, because its centre works alone and another centre
// may be reading the same exam. The shared room sends the final report after the return.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "messages/types/command.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::delivery {

inline bool is_provisional(const Exam& exam) { return has(exam.flags, ExamFlag::goes_preliminary); }

/// The ORU's text, the CDA and the PDF start with these.
inline constexpr std::string_view provisional_headline = "COMPTE RENDU PRÉLIMINAIRE";
inline constexpr std::string_view provisional_explanation =
    "Le centre de garde est coupé des autres centres. Le radiologue va vous téléphoner. Le compte "
    "rendu définitif suivra et pourra en différer ; si vous l'avez déjà reçu, appelez le "
    "radiologue.";

/// One job for each of the hospital's recipients and each of `stored` that is about `exam`, in that
/// order. The reports are on this node's disk, and not in the shared room (rule 0).
/// @param exam As the shared copy has it. @param utc_offset From federation time to UTC.
std::vector<std::shared_ptr<const DeliveryJob>> stored_report_jobs(
    Exam exam, const std::vector<FileReport>& stored, const Directory& directory,
    Millis utc_offset);

}  // namespace vigie::delivery
