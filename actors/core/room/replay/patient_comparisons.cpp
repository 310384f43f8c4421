// Below level 11, only the patient number and the birth date decided whose a study was.
#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"

namespace vigie::room::replay {

bool is_same_birth_date(std::string_view one, std::string_view other) {
  return birth_date_in(one).size() == 8 && birth_date_in(one) == birth_date_in(other);
}

bool is_patient_of(std::string_view exam_payload, std::string_view study_payload) {
  const std::string_view number = patient_number_in(study_payload);
  if (!lists_patient_number(exam_payload, number)) return false;
  if (is_same_birth_date(exam_payload, study_payload)) return true;
  const std::string_view ordered = birth_date_in(exam_payload),
                         imaged = birth_date_in(study_payload);
  return number == patient_number_in(exam_payload) &&
         (ordered.starts_with(imaged) || imaged.starts_with(ordered));
}

}  // namespace vigie::room::replay
