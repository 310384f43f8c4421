#include "nodes/history/player.hpp"

#include <algorithm>
#include <string>

namespace vigie::history {
namespace {

template <class Owner>
KeyId key_of(const Directory& directory, Owner Key::* member, Owner owner) {
  const auto key = std::ranges::find_if(
      directory.keys, [&](const Key& one) { return one.*member == owner && !one.revoked; });
  return key == directory.keys.end() ? KeyId{} : key->id;
}

}  // namespace

void Player::add_shift(const Script& shift) {
  const PersonId person{shift.at("person")};
  at({shift.at("from")}, [this, person] { log_in(person); });
  at({shift.at("until")}, [this, person] {
    logins_[person].is_leaving = true;
    leave_if_done(person);
  });
}

Result<void> Player::play(FedTime until) {
  at(until, [] {});
  while (!agenda_.empty() && agenda_.begin()->first <= until && outcome_) {
    const FedTime due = room_.next_due();
    const bool is_timeout = due && due < agenda_.begin()->first;
    now_ = std::max(now_, is_timeout ? due : agenda_.begin()->first);
    if (is_timeout) {
      expect_ok(Tick{}, send_as_node(room_.directory().sites.front().id, Tick{}));
    } else {
      agenda_.extract(agenda_.begin()).mapped()();
    }
  }
  return outcome_;
}

/// @param step The key of a duration in the exam's script.
void Player::after(ExamId exam, const char* step, std::function<void()> work) {
  at(now_ + Millis{scripts_.at(exam)->at(step)}, std::move(work));
}

Answer Player::apply(const Proposal& proposal) {
  room::Effects effects;
  Answer answer = room_.apply(next(room_.applied()), now_, proposal, effects);
  for (room::ArchivedExam& closed : effects.archive) {
    scripts_.erase(closed.exam);
    archive_.push_back({closed.index, closed.exam, std::move(closed.bytes)});
  }
  for (const Event& event : effects.events) {
    if (event.kind != EventKind::read_offered) continue;
    ++logins_[event.by].exams_held;
    at(now_ + 5_s, [this, event] { read(event.by, event.exam, event.epoch); });
  }
  return answer;
}

Answer Player::expect_ok(const Command& command, Answer answer) {
  if (answer.code != Errc::ok && outcome_) {
    outcome_ = Error{answer.code, std::string(name_of(command)) + ": " + answer.text};
  }
  return answer;
}

Answer Player::send_as_node(SiteId site, Command command) {
  const KeyId key = key_of(room_.directory(), &Key::node, site);
  return apply({key, site, 0, {}, {}, {}, 0, std::move(command)});
}

void Player::send(PersonId person, const Command& command) {
  Login& login = logins_[person];
  login.request = next(login.request);
  expect_ok(command, apply({login.key, room_.directory().sites.front().id, 0, login.session,
                            login.incarnation, login.request, 0, command}));
}

Answer Player::send_for_hospital(const Request& request, const Command& command) {
  const SiteId home = room_.directory().establishment(request.establishment)->doors.front();
  return expect_ok(command, send_as_node(home, command));
}

/// As at a board, a person resumes the same session at each login.
void Player::log_in(PersonId id) {
  const Person* person = room_.directory().person(id);
  if (!person) return void(outcome_ = bad_value("a shift names an unknown person"));
  const Role role = person->roles.contains(Role::reader) ? Role::reader : Role::regulator;
  const KeyId key = key_of(room_.directory(), &Key::person, id);
  Attach attach{{id.value}, {1}, {}, role, person->site, {}};
  if (const room::Session* earlier = room_.state().sessions().find(attach.session))
    attach.incarnation = next(earlier->incarnation);
  const Answer answer = expect_ok(attach, apply({key, person->site, 0, {}, {}, {}, 0, attach}));
  logins_[id] = {key, answer.session, answer.incarnation};
  if (role == Role::reader) return send(id, SetReader{});
  regulator_ = id;
}

void Player::leave_if_done(PersonId person) {
  if (logins_[person].is_leaving && logins_[person].exams_held == 0) send(person, Detach{});
}

void Player::order(const Script& script, const Submit& submit) {
  follow(send_for_hospital(submit.requests.front(), submit).exam, script);
}

void Player::follow(ExamId exam, const Script& script) {
  scripts_[exam] = &script;
  after(exam, "regulation_ms", [this, exam] { regulate(exam); });
}

void Player::regulate(ExamId exam) {
  const Script& script = *scripts_.at(exam);
  if (record(exam).state == ExamState::requested) {
    Accept accept{exam, "pertinent", script.at("protocol")};
    (void)urgency_of(script.at("urgency").get<std::string>(), accept.urgency);
    send(regulator_, Claim{exam});
    send(regulator_, accept);
  }
  if (record(exam).state != ExamState::protocolled) return;  // it came with its images
  after(exam, "acquisition_ms", [this, exam, &script] {
    send_for_hospital(record(exam).request,
                      AcquisitionComplete{{exam, {}}, {}, {}, script.at("images")});
  });
}

void Player::read(PersonId reader, ExamId exam, Epoch epoch) {
  send(reader, AcceptOffer{exam, epoch});
  after(exam, "reading_ms", [this, reader, exam, epoch] {
    const Script& script = *scripts_.at(exam);
    const Sign sign{exam, epoch, {exam.value}, script.at("report"), script.at("critical")};
    send(reader, sign);
    --logins_[reader].exams_held;
    leave_if_done(reader);
    at(now_ + 1_s, [this, exam] { deliver(exam); });
    if (sign.critical.empty()) return;
    at(now_ + 2_min,
       [this, exam] { send_for_hospital(record(exam).request, AckCritical{{exam, {}}}); });
  });
}

void Player::deliver(ExamId exam) {
  for (const Delivery& one : std::vector(record(exam).deliveries)) {
    const DeliveryResult result{exam, one.version, one.recipient, DeliveryOutcome::acked, {}};
    expect_ok(result, send_as_node(one.owner, result));
  }
}

}  // namespace vigie::history
