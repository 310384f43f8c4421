#include "tests/sim/command_storm.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/room/invariants.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/room/rules/order_refresh.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "actors/core/views/waits.hpp"
#include "tests/sim/any_command.hpp"
#include "tests/sim/hospital_orders.hpp"
#include "tests/sim/town.hpp"

namespace vigie::sim {
namespace {

constexpr SiteId storm_centre{1};
constexpr const char* storm_feed = "hospital100-ris";

SafetyRules::Counts run_storm_round(World& world, Findings& findings, Chance chance, Level level) {
  constexpr std::int64_t steps = 1000;
  Directory directory = town_directory(3, 2_min);
  directory.rules.undelivered = 1_min;
  if (chance.percent(30)) directory.establishments.front().recipients.push_back("records");
  const std::int64_t protocols_from = chance.between(0, steps / 4);
  const std::int64_t cut_at = chance.between(0, steps);
  const std::int64_t upgraded_at = chance.between(steps / 4, steps * 3 / 4);
  const Level first_level = chance.percent(25) ? previous_level : level;
  CommandStorm storm(world, findings, chance, std::move(directory),
                     {.first_level = first_level, .last_level = level});
  for (std::int64_t n = 0; n < steps && !findings.any(); ++n) {
    storm.pass(chance.permille(3) ? 150_s : Millis{chance.between(1, 400)});
    if (n == cut_at) storm.open_local_room();
    if (n == upgraded_at) storm.raise_level();
    if (n == protocols_from) storm.take_protocols(storm.shared());
    storm.step();
    if (n % 20 == 0) storm.check_invariants(storm.shared());
  }
  return storm.finish();
}

}  // namespace

CommandStorm::CommandStorm(World& world, Findings& findings, Chance& chance, Directory directory,
                           Mix mix)
    : world_(world), findings_(findings), chance_(chance), mix_(mix), rules_(findings) {
  add_erratic_users(directory);
  require(from_node(shared_, ApplyDirectory{directory}));
  rules_.bases().check_from(mix.last_level);
  require(from_node(shared_, SetLevel{mix.first_level}));
  log_in(shared_);
}

void CommandStorm::raise_level() { require(from_node(shared_, SetLevel{mix_.last_level})); }

SafetyRules::Counts CommandStorm::finish() {
  check_room(shared_);
  if (local_) check_room(*local_);
  return rules_.counts();
}

void CommandStorm::step() {
  if (local_ && chance_.percent(5)) chance_.percent(50) ? copy_exam() : return_exam();
  step(some_place());
}

void CommandStorm::step(Place& place) {
  if (!archive_.empty() && chance_.permille(5)) {
    const room::ArchivedExam closed = chance_.one_of(archive_);
    if (send(shared_, person_duty_head, Reopen{closed.exam, "reason", closed.bytes}).code ==
        Errc::ok)
      watch(shared_, closed.exam);
  }
  if (refiled_through_ < archive_.size()) refile(archive_[refiled_through_++]);
  if (chance_.percent(15)) return act_for_hospital(place);
  if (chance_.percent(25)) return read(place, some_reader());
  const Exam* exam = some_exam(place);
  if (!exam || chance_.percent(mix_.order_percent)) return submit(place);
  if (!exam->children.empty() && chance_.percent(35)) {
    const ExamId id = chance_.percent(70) ? exam->children.back() : chance_.one_of(exam->children);
    if (const Exam* child = place.room.state().exams().find(id)) exam = child;
  }
  if (chance_.percent(30)) return advance(place, *exam);
  const std::uint32_t person = some_sender(*exam);
  if (const room::Session* sender = session(place, person))
    send(place, person, any_command(chance_, place.room.state(), *sender, *exam));
}

std::uint32_t CommandStorm::some_reader() {
  return person_reader + static_cast<std::uint32_t>(chance_.below(readers));
}

std::uint32_t CommandStorm::some_sender(const Exam& exam) {
  const std::uint64_t roll = chance_.below(100);
  if (roll < 10 && !exam.regions.empty()) return chance_.one_of(exam.regions).text.author.value;
  if (roll < 20 && is_final(exam.state) && !exam.countersignatures.empty())
    return exam.countersignatures.back().draft.author.value;
  if (roll < 30) return exam.reader && roll < 20 ? exam.reader.value : some_reader();
  if (roll < 70) return roll < 50 ? person_duty_head : person_regulator;
  if (roll < 87) return chance_.one_of(service_staff).first;
  return chance_.one_of(hospital_staff).first + hospital_of(exam);
}

const Exam* CommandStorm::some_exam(Place& place) {
  if (place.recent.empty()) return nullptr;
  const ExamId id = chance_.one_of(place.recent);
  const Exam* exam = place.room.state().exams().find(id);
  if (!exam || (is_ended_unread(exam->state) && chance_.percent(20))) std::erase(place.recent, id);
  return exam;
}

void CommandStorm::watch(Place& place, ExamId exam) {
  if (place.recent.size() == 5) place.recent.erase(place.recent.begin());
  place.recent.push_back(exam);
}

void CommandStorm::submit(Place& place) {
  const auto hospital = person_hospital + static_cast<std::uint32_t>(chance_.below(mix_.hospitals));
  if (has_stopped(hospital)) return;
  Request order;
  order.key = {{hospital}, "H", std::to_string(++orders_)};
  order.establishment = {hospital};
  if (chance_.percent(mix_.urgent_percent)) order.asked = Urgency::p1;
  order.modality = chance_.percent(80) ? Modality::ct : Modality::mr;
  order.region = Region::chest;
  order.age_class = AgeClass::adult;
  describe_order(chance_, order, orders_);
  if (chance_.percent(20)) {
    order.flags = ExamFlag::announced;
    if (chance_.percent(40)) order.modality = Modality::us;
  }
  watch(place, from_node(place, Submit{{order}, "NW"}).exam);
}

/// The exam's usual next step.
void CommandStorm::advance(Place& place, const Exam& exam) {
  const ExamId id = exam.id;
  if (is_final(exam.state) && transmit(place, exam)) return;
  if (exam.state < ExamState::protocolled) {
    const char* protocol = exam.request.modality == Modality::mr ? "IRM v1" : "TDM v1";
    send(place, person_regulator, Claim{id});
    const auto urgency = static_cast<Urgency>(
        chance_.percent(mix_.urgent_percent) ? chance_.below(2) : 2 + chance_.below(2));
    send(place, person_regulator, Accept{id, "R1", protocol, urgency});
  } else if (exam.state < ExamState::ready) {
    if (chance_.percent(25)) return revise_protocol(place, exam);
    if (has_stopped(person_technologist + hospital_of(exam))) return;
    from_node(place, AcquisitionComplete{{id, {}}, {}, {}, 120});
  } else if (exam.state == ExamState::held) {
    send(place, person_regulator, Resume{id});
  } else if (const room::Session* reader = session(place, exam.reader.value)) {
    send(place, exam.reader.value, next_reading_step(chance_, place.room.state(), *reader, exam));
  }
}

/// The feed and the technologist may then answer.
void CommandStorm::revise_protocol(Place& place, const Exam& exam) {
  const ExamId id = exam.id;
  const std::uint32_t technologist = person_technologist + hospital_of(exam);
  const char* const text = chance_.percent(40) ? no_injection_text : "";
  send(place, person_regulator, ReviseProtocol{id, exam.protocol, "reason", text});
  const Exam* revised = place.room.state().exams().find(id);
  if (revised && chance_.percent(50)) transmit(place, *revised);
  if (chance_.percent(50))
    send(place, technologist, AckInstructions{{id, {}}, 0, chance_.percent(50)});
}

/// Few reported exams close in a round, so most of those change their patient.
void CommandStorm::refile(room::ArchivedExam closed) {
  const room::OrderRecord* order = shared_.room.state().orders().find(closed.exam);
  Exam exam;
  if (!order || order->unread || chance_.percent(30) || !room::from_canonical(closed.bytes, exam))
    return;
  const Amend change = assessed_change(with_changed_patient(chance_, exam.request), exam);
  from_node(shared_, AmendClosed{closed.exam, change, closed.bytes, closed.index});
  watch(shared_, closed.exam);
}

/// The exam's reader or a regulator answers the change, and a regulator reviews it.
void CommandStorm::review_change(Place& place, const Exam& exam) {
  const CloseTask review{exam.id, TaskKind::review_change, "reason", exam.stops.revision()};
  const std::uint32_t person = chance_.percent(75) ? exam.reader.value : person_regulator;
  if (const room::Session* sender = session(place, person))
    send(place, person, answer_to_change(chance_, sender->role, exam));
  send(place, person_regulator, review);
}

void CommandStorm::act_for_hospital(Place& place) {
  if (!place.late_results.empty() && chance_.percent(10)) {
    from_node(place, place.late_results.front());
    place.late_results.erase(place.late_results.begin());
  }
  const Exam* exam = some_exam(place);
  if (!exam || exam->parent || has_stopped(person_hospital + hospital_of(*exam))) return;
  const ExamId id = exam->id;
  const std::uint64_t roll = chance_.below(100);
  if (roll < 6) {
    from_node(place, NotifySender{id, roll < 4 ? storm_feed : "orders"});
  } else if (roll < (exam->reports.empty() ? 10u : 26u)) {
    from_node(place, assessed_change(changed_order(chance_, exam->request), *exam));
  } else if (roll < 65 && awaits_answer_to_change(*exam)) {
    review_change(place, *exam);
  } else {
    transmit(place, *exam);
  }
}

/// One try of a feed's next message. Its result may reach the room late.
/// @return false: none is pending.
bool CommandStorm::transmit(Place& place, const Exam& exam) {
  std::vector<std::uint8_t> feeds;
  for (const Delivery& one : exam.deliveries) {
    if (one.state == DeliveryState::pending) feeds.push_back(one.recipient);
  }
  if (feeds.empty() || has_stopped(person_hospital + hospital_of(exam))) return false;
  const Delivery& row = *first_pending(exam, chance_.one_of(feeds));
  DeliveryResult result{exam.id, row.version,         row.recipient, outcome_for(exam, row),
                        "-",     place.room.applied()};
  if (result.outcome == DeliveryOutcome::acked || result.outcome == DeliveryOutcome::unanswered) {
    DeliveryJob job = *delivery::job_for(exam, row, place.room.directory());
    job.index = place.room.applied();
    rules_.ledger().arrived(job, 0, 0);
    rules_.bases().arrived(job, 0, 0);
  }
  chance_.percent(10) ? place.late_results.push_back(result) : void(from_node(place, result));
  if (result.outcome == DeliveryOutcome::acked && chance_.percent(2)) {
    result.outcome = DeliveryOutcome::rejected;
    place.late_results.push_back(result);
  }
  return true;
}

/// The second feed takes no preliminary reports, and gets the whole text with each addendum.
DeliveryOutcome CommandStorm::outcome_for(const Exam& exam, const Delivery& row) {
  using enum DeliveryOutcome;
  if (row.recipient == 1 && (row.version == preliminary_version || has_later_version(exam, row)))
    return unwanted;
  static constexpr DeliveryOutcome faults[] = {
      refused, refused, refused, refused, unanswered, unanswered, unanswered, refused_after_commit,
      failed};
  return chance_.percent(row.fault == DeliveryFault::none ? 80 : 50) ? acked
                                                                     : chance_.one_of(faults);
}

void CommandStorm::read(Place& place, std::uint32_t person) {
  const room::Session& reader = *session(place, person);
  if (const Exam* exam = place.room.state().exams().find(reader.exam)) {
    send(place, person, next_reading_step(chance_, place.room.state(), reader, *exam));
  } else if (reader.suspended) {
    send(place, person, Resume{reader.suspended});
  } else if (reader.mode != ReaderMode::free) {
    send(place, person, SetReader{ReaderMode::free, static_cast<AcceptMode>(chance_.below(2))});
  }
}

void CommandStorm::open_local_room() {
  const auto id = static_cast<std::uint64_t>(now_.value);
  local_ = std::make_unique<Place>();
  require(from_node(*local_, room::local_founding(shared_.room.state(), storm_centre, id)));
  log_in(*local_);
  take_protocols(*local_);
}

void CommandStorm::take_protocols(Place& place) {
  require(from_node(place, NoteLinks{{LinkRecord{storm_feed, {{person_hospital}}, true}}}));
}

void CommandStorm::copy_exam() {
  const Exam* exam = some_exam(shared_);
  if (!exam) return;
  const ReadHere copy{exam->id, "reason", room::record_for_local(shared_.room.state(), exam->id)};
  const Answer answer = send(*local_, person_reader, copy);
  if (answer.code == Errc::ok && !answer.duplicate) watch(*local_, answer.exam);
  for (const Exam& outdated : room::outdated_copies(local_->room.state()))
    from_node(*local_, room::copy_confirmation(outdated.id));
}

/// At times the exam stays in the local room, where it can change and be imported again.
void CommandStorm::return_exam() {
  const room::State& local = local_->room.state();
  if (chance_.percent(30)) {  // T79
    for (const room::OrderRefresh& one : room::order_refreshes(local, shared_.room.state(), now_))
      from_node(*local_, one.command);
  }
  const Exam* exam = some_exam(*local_);
  if (!exam || (exam->reports.empty() && chance_.percent(80))) return;
  const ExamId id = exam->id;
  from_node(*local_, MoveExams{{id}});
  exam = local.exams().find(id);
  if (!exam || room::return_step(local, *exam) != room::ReturnStep::import) return;
  const room::ExportedExam exported = room::export_exam(local, id);
  if (from_node(shared_, ImportExams{{exported.record}}).code != Errc::ok) return;
  watch(shared_, shared_.room.state().resolve(id));
  if (chance_.percent(70)) from_node(*local_, RemoveExams{{{id, exported.hash}}});
}

/// A session has its person's number. A local room does not admit every role.
void CommandStorm::log_in(Place& place) {
  const auto attach = [&](std::uint32_t person, Role role) {
    Proposal proposal;
    proposal.key = place.room.directory().key_with(key_of({person}))->id;
    proposal.command = Attach{{person}, {1}, {}, role, storm_centre, ""};
    return apply(place, proposal);
  };
  for (const auto& [person, role] : service_staff) attach(person, role);
  for (std::uint32_t n = 0; n < mix_.hospitals; ++n) {
    for (const auto& [first, role] : hospital_staff) attach(first + n, role);
  }
  for (std::uint32_t n = 0; n < readers; ++n) require(attach(person_reader + n, Role::reader));
  send(place, person_duty_head, TakeDuty{});
}

const room::Session* CommandStorm::session(const Place& place, std::uint32_t person) {
  return place.room.state().sessions().find({person});
}

/// A node states the revision for an author who does not, unless it runs the previous release.
Answer CommandStorm::forward(Place& place, std::uint32_t author, auto text) {
  const Exam* exam = place.room.state().exams().find(text.exam);
  if (exam && text.revision == 0 && place.room.level() >= Level{13} && chance_.percent(70))
    text.revision = room::revision_shown_to(*exam, {author});
  const FedTime written = now_ - Millis{chance_.between(0, 5000)};
  return from_node(place, FileReport{{author}, written, std::move(text)});
}

/// Some texts arrive as those that a node has stored and forwarded.
Answer CommandStorm::send(Place& place, std::uint32_t person, Command command) {
  const room::Session* sender = session(place, person);
  if (!sender || has_stopped(person)) return refuse(Error{Errc::no_session, {}});
  if (const auto* deferral = std::get_if<DeferWait>(&command)) {  // a screen offers only these
    const Exam* exam = place.room.state().exams().find(deferral->exam);
    if (exam && std::ranges::count(views::waits_of(*exam, place.room.directory().rules),
                                   deferral->wait, &views::Wait::name) == 0)
      return refuse(Error{Errc::not_found, {}});
  }
  command = as_sent_by({person}, std::move(command));
  if (sender->role == Role::reader && chance_.percent(8)) {
    if (const auto* sign = std::get_if<Sign>(&command)) return forward(place, person, *sign);
    if (const auto* revise = std::get_if<ReviseReport>(&command))
      return forward(place, person, *revise);
    if (const auto* first = std::get_if<Preliminary>(&command))
      return forward(place, person, *first);
  }
  return from_session(place, *sender, std::move(command));
}

Answer CommandStorm::from_session(Place& place, const room::Session& sender, Command command) {
  Proposal proposal;
  proposal.key = sender.key;
  proposal.session = sender.id;
  proposal.incarnation = sender.incarnation;
  proposal.request = next(sender.last_request);
  proposal.command = std::move(command);
  return apply(place, proposal);
}

Answer CommandStorm::from_node(Place& place, Command command) {
  Proposal proposal;
  proposal.key = {storm_centre.value};
  proposal.command = std::move(command);
  return apply(place, proposal);
}

Answer CommandStorm::apply(Place& place, Proposal& proposal) {
  proposal.door = storm_centre;
  room::Effects effects;
  Answer answer = rules_.apply(place.room, now_, proposal, effects);
  world_.note(errc_name(answer.code), answer.index.value, effects.events.size());
  archive_.insert(archive_.end(), effects.archive.begin(), effects.archive.end());
  if (on_entry) on_entry(place.room.state(), effects);
  return answer;
}

void CommandStorm::require(const Answer& answer) {
  if (answer.code != Errc::ok)
    findings_.add("setup", std::string(errc_name(answer.code)) + " " + answer.text, answer.index);
}

void CommandStorm::check_room(Place& place) {
  if (findings_.any()) return;
  for (int n = 0; n < 3; ++n) from_node(place, Tick{});
  const auto& due = place.room.state().due();
  if (!due.empty() && due.begin()->first <= now_)
    findings_.add("I28", "a deadline does not advance", place.room.applied(), due.begin()->second);
  rules_.check_all(place.room.state());
  check_invariants(place);
}

void CommandStorm::check_invariants(const Place& place) {
  for (const std::string& what : room::violations(place.room))
    findings_.add(what.substr(0, what.find(' ')), what + ", in a command storm");
}

SafetyRules::Counts run_command_storm(World& world, Findings& findings, const Options& options,
                                      std::int64_t rounds) {
  Chance chance(options.seed);
  SafetyRules::Counts total{};
  for (; rounds > 0 && !findings.any(); --rounds) {
    const SafetyRules::Counts counts =
        run_storm_round(world, findings, chance.fork(), options.level);
    for (std::size_t i = 0; i < total.size(); ++i) total[i] += counts[i];
  }
  return total;
}

}  // namespace vigie::sim
