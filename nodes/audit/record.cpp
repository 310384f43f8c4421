#include "nodes/audit/record.hpp"

#include "messages/types/exam_number.hpp"

namespace vigie::audit {

replies::AuditRecord record_of(const Directory& directory, const std::string& centre,
                               const Line& line) {
  const Person* person = directory.person(line.person);
  const Establishment* hospital = directory.establishment(line.hospital);
  const std::string hospital_id = line.hospital ? std::to_string(line.hospital.value) : "";
  return {.time = std::string(line.time),
          .centre = centre,
          .sequence = line.sequence,
          .kind = std::string(line.kind),
          .what = unescaped(line.what),
          .outcome = unescaped(line.outcome),
          .person = line.person ? std::optional(line.person) : std::nullopt,
          .name = person ? person->name : "",
          .key = line.key ? std::optional(line.key) : std::nullopt,
          .role = std::string(line.role),
          .post = unescaped(line.post),
          .exam = line.exam ? exam_number(directory, line.exam) : "",
          .hospital = hospital ? hospital->name : hospital_id,
          .order = unescaped(line.order),
          .reason = unescaped(line.reason),
          .detail = unescaped(line.detail)};
}

}  // namespace vigie::audit
