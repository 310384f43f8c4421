#include "nodes/audit/record_json.hpp"

#include <nlohmann/json.hpp>

#include "messages/types/exam_number.hpp"

namespace vigie::audit {

nlohmann::ordered_json record_json(const Directory& directory, const std::string& centre,
                                   const Line& line) {
  using Json = nlohmann::ordered_json;
  const Person* person = directory.person(line.person);
  const Establishment* hospital = directory.establishment(line.hospital);
  const std::string hospital_id = line.hospital ? std::to_string(line.hospital.value) : "";
  return {{"time", line.time},
          {"centre", centre},
          {"sequence", line.sequence},
          {"kind", line.kind},
          {"what", unescaped(line.what)},
          {"outcome", unescaped(line.outcome)},
          {"person", line.person ? Json(line.person.value) : Json()},
          {"name", person ? person->name : ""},
          {"key", line.key ? Json(line.key.value) : Json()},
          {"role", line.role},
          {"post", unescaped(line.post)},
          {"exam", line.exam ? exam_number(directory, line.exam) : ""},
          {"hospital", hospital ? hospital->name : hospital_id},
          {"order", unescaped(line.order)},
          {"reason", unescaped(line.reason)},
          {"detail", unescaped(line.detail)}};
}

}  // namespace vigie::audit
