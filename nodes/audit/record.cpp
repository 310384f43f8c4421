#include "nodes/audit/record.hpp"

#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"

namespace vigie::audit {

replies::AuditRecord record_of(const Directory& directory, const std::string& centre,
                               const Line& line) {
  const auto name = [&](std::string_view written, auto id, std::string PartyIdentity::* member) {
    return written.empty() && id ? identity_of(directory, id, 0).*member : unescaped(written);
  };
  const std::string code = name(line.names.code, door_of(line.exam), &PartyIdentity::number);
  std::string hospital = name(line.names.hospital, line.hospital, &PartyIdentity::name);
  if (hospital.empty() && line.hospital) hospital = std::to_string(line.hospital.value);
  return {.time = std::string(line.time),
          .centre = centre,
          .sequence = line.sequence,
          .kind = std::string(line.kind),
          .what = unescaped(line.what),
          .outcome = unescaped(line.outcome),
          .person = line.person ? std::optional(line.person) : std::nullopt,
          .name = name(line.names.person, line.person, &PartyIdentity::name),
          .key = line.key ? std::optional(line.key) : std::nullopt,
          .role = std::string(line.role),
          .post = unescaped(line.post),
          .exam = line.exam ? exam_number(code.empty() ? "???" : code, line.exam) : "",
          .hospital = hospital,
          .order = unescaped(line.order),
          .reason = unescaped(line.access_reason()),
          .detail = unescaped(line.detail)};
}

EstablishmentId hospital_named(const Directory& directory, const std::string& name) {
  if (const Establishment* hospital = directory.establishment_named(name)) return hospital->id;
  for (const PartyIdentity& former : directory.former) {
    if (former.kind == PartyKind::hospital && former.name == name) return {former.id};
  }
  return {};
}

}  // namespace vigie::audit
