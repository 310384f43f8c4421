#include "tests/sim/night/staffed_room.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "messages/types/protocol/wire.hpp"
#include "tests/sim/night/federation.hpp"

namespace vigie::night {
namespace {

/// The node has the first key.
KeyId key_of_person(PersonId person) { return {person.value + 1}; }

void add_person(Directory& directory, PersonId id, Role role, EstablishmentId hospital = {}) {
  Person& person = directory.people.emplace_back();
  person.id = id;
  person.name = person.rpps = std::to_string(id.value);
  person.roles.add(role);
  person.establishment = hospital;
  if (!hospital) person.qualifications = {{role}};
}

Directory staffed_directory(const capacity::Staff& staff) {
  Directory directory = make_federation(eight_centres(), {});
  directory.rules = {};  // make_federation() turns off the calls about reports
  directory.agreements[0].regulation = Regulation::required;
  for (Site& site : directory.sites) site.posts = 100;  // readers stay logged in between shifts
  directory.people = staff.readers;
  add_person(directory, StaffedRoom::regulator, Role::regulator);
  add_person(directory, StaffedRoom::duty_head, Role::duty_head);
  for (Establishment& hospital : directory.establishments) {
    hospital.recipients = {"ris"};
    for (const Role role : {Role::requester, Role::technologist})
      add_person(directory, StaffedRoom::person_at(hospital.id, role), role, hospital.id);
  }
  directory.keys.push_back({.id = key_of_person({}), .person = {}, .node = site_of(0)});
  for (const Person& person : directory.people)
    directory.keys.push_back({.id = key_of_person(person.id), .person = person.id, .node = {}});
  return directory;
}

}  // namespace

PersonId StaffedRoom::person_at(EstablishmentId hospital, Role role) {
  return {(role == Role::requester ? 20'000U : 30'000U) + hospital.value};
}

StaffedRoom::StaffedRoom(const capacity::Staff& staff, std::function<void(const Event&)> on_event)
    : on_event_(std::move(on_event)), now_{(start - 24_h).value} {
  const Directory directory = staffed_directory(staff);
  send(node, ApplyDirectory{directory});
  send(node, SetLevel{level_max});
  log_in(regulator, Role::regulator, site_of(0));
  log_in(duty_head, Role::duty_head, site_of(0));
  send(duty_head, TakeDuty{});
  for (const Establishment& hospital : directory.establishments) {
    for (const Role role : {Role::requester, Role::technologist})
      log_in(person_at(hospital.id, role), role, {});
  }
  for (const Shift& shift : staff.shifts) plan_shift(shift);
}

void StaffedRoom::log_in(PersonId person, Role role, SiteId site) {
  send(person, Attach{{person.value}, {1}, {}, role, site, {}, AcceptMode::automatic});
}

void StaffedRoom::plan_shift(const Shift& shift) {
  at({shift.from.value}, [this, shift] {
    if (!requests_.contains(shift.person)) log_in(shift.person, Role::reader, shift.site);
    send(shift.person, SetReader{ReaderMode::free, AcceptMode::automatic});
  });
  at({shift.until.value},
     [this, shift] { send(shift.person, SetReader{ReaderMode::off, AcceptMode::automatic}); });
}

Answer StaffedRoom::send(PersonId person, Command command) {
  Proposal proposal;
  proposal.key = key_of_person(person);
  proposal.door = site_of(0);
  if (person && !std::holds_alternative<Attach>(command)) {
    proposal.session = {person.value};
    proposal.incarnation = {1};
    proposal.request = requests_[person] = next(requests_[person]);
  }
  proposal.command = std::move(command);
  room::Effects effects;
  Answer answer = room_.apply(next(room_.applied()), now_, proposal, effects);
  if (answer.code != Errc::ok && !failure_) {
    failure_ = Error{answer.code, "the room refused " + std::string(name_of(proposal.command)) +
                                      ": " + answer.text};
  }
  at(now_, [this, events = std::move(effects.events)] {
    for (const Event& event : events) on_event_(event);
  });
  return answer;
}

Result<void> StaffedRoom::run(FedTime until) {
  while (!agenda_.empty() && !failure_ && now_ < until) {
    const FedTime due = room_.next_due();
    const bool is_timeout = due && due <= agenda_.begin()->first;
    now_ = std::max(now_, is_timeout ? due : agenda_.begin()->first);
    if (is_timeout) {
      send(node, Tick{});
    } else {
      agenda_.extract(agenda_.begin()).mapped()();
    }
  }
  if (failure_) return *failure_;
  return {};
}

}  // namespace vigie::night
