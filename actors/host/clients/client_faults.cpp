#include "actors/host/clients/client_faults.hpp"

#include <algorithm>
#include <string>

#include "actors/core/room/state/canonical.hpp"

namespace vigie::actors {
namespace {

bool has_ordering_role(Set<Role> roles) {
  const CommandInfo& submit = command_info(Command(Submit{}).index());
  for (int number = 1; number < role_count; ++number) {
    const auto role = static_cast<Role>(number);
    if (roles.contains(role) && submit.is_for(role)) return true;
  }
  return false;
}

}  // namespace

Result<void> ClientFaults::report(Now now, const Viewer& sender,
                                  const replies::FaultReport& fault) {
  const Key* key = directory().key(sender.key);
  const Person* person = directory().person(sender.person);
  if (!key || !person) return Error{Errc::unauthorised, {}};
  if (fault.health)
    return health_.report(now, key->id, roles_through(*key, *person), *fault.health);
  if (fault.slowed) shell_.slowed.add(now.boot, *key);
  if (!fault.hospital) return {};
  const bool is_foreign = person->establishment && person->establishment != fault.hospital;
  if (is_foreign || !has_ordering_role(roles_through(*key, *person)))
    return Error{Errc::unauthorised, {}};
  if (!directory().establishment(fault.hospital)) return Error{Errc::unknown_establishment, {}};
  list_failed_order(now, fault.hospital, fault.order);
  return {};
}

std::uint64_t ClientFaults::subject_of(Now now, EstablishmentId hospital, std::string_view number) {
  auto& recent = recent_subjects_[hospital];
  std::erase_if(recent, [&](const auto& one) { return now.boot - one.second > 1_h; });
  const std::uint64_t subject = room::hash_of("client\n" + std::string(number)).low;
  if (recent.size() < listed_per_hour_max) recent.emplace(subject, now.boot);
  return recent.contains(subject) ? subject : room::hash_of("client").low;
}

void ClientFaults::list_failed_order(Now now, EstablishmentId hospital, std::string_view number) {
  NoteRefusedOrder entry{hospital};
  // The number may be what caused the error, and must not make this command invalid too.
  const auto is_control = [](unsigned char byte) { return byte < ' ' || byte == 0x7F; };
  if (number.size() <= limits::name_bytes && std::ranges::none_of(number, is_control))
    entry.order = number;
  entry.subject = subject_of(now, hospital, number);
  // A later attempt may carry a new allergy, so it is listed again after a dismissal.
  entry.content = static_cast<std::uint64_t>(shell_.now(now).value);
  entry.feed = "client";
  entry.reason = failed_order_reason;
  propose_(now, std::move(entry), [](const Answer&) {});
}

}  // namespace vigie::actors
