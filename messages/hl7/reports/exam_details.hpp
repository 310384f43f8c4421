// What French rules require in a report besides the radiologist's text: dose, device, products, and
// where and for how long the images can be seen.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

struct ExamDetail {
  std::string label, text;  ///< French
  bool is_link = false;
};

/// @param dose The technologist's. The hospital's messages may give another, and both are listed.
/// @param document_id Completes the viewer link; empty: the link stays as the hospital sent it.
std::vector<ExamDetail> exam_details(const Sealed& sealed, Modality modality, std::string_view dose,
                                     std::string_view document_id);

}  // namespace vigie::hl7
