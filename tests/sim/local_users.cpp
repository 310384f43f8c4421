#include "tests/sim/local_users.hpp"

#include <functional>
#include <optional>
#include <set>

#include "tests/sim/any_command.hpp"

namespace vigie::sim {
namespace {

/// One of the room's exams for which `is_wanted` holds; null if there is none.
const Exam* any_exam(const actors::Host& host, Chance& chance,
                     const std::function<bool(const Exam&)>& is_wanted) {
  std::vector<const Exam*> found;
  for (const auto& [id, slot] : host.room().state().exams().slots()) {
    if (!slot.record.parent && is_wanted(slot.record)) found.push_back(&slot.record);
  }
  return found.empty() ? nullptr : chance.one_of(found);
}

/// One person's session in one local room.
class LocalSession {
 public:
  LocalSession(Town& town, Records& records, SiteId site, std::uint64_t room, std::uint32_t person,
               Role role)
      : town_(town),
        centre_(town.centre(site)),
        person_{person},
        chance_(town.fork()),
        caller_(town.world, town.network, records,
                "local " + std::string(name_of(role)) + std::to_string(person), site, {site},
                key_of({person}), town.fork()) {
    client::SessionWish wish;
    wish.role = role;
    wish.site = site;
    wish.desk = role == Role::reader ? Desk::reader : Desk::none;
    client::SessionHandler handler;
    handler.kept = [this](client::Session&, const Command& command) {
      if (const auto* sign = std::get_if<Sign>(&command))
        town_.local.report_acknowledged(sign->report);
    };
    caller_.use_local_room(room);
    caller_.open(std::move(wish), std::move(handler));
  }

  void retire() { caller_.retire(); }
  void act(const actors::Host& local) {
    if (!caller_.is_live() || caller_.session().unanswered() > 0) return;
    caller_.session().wish().role == Role::reader ? read(local) : regulate(local);
  }

 private:
  struct Assignment {
    ExamId exam;
    Epoch epoch;
  };

  void regulate(const actors::Host& local) {
    const Exam* exam =
        any_exam(local, chance_, [](const Exam& e) { return e.state == ExamState::requested; });
    if (!exam || chance_.percent(50)) return;
    caller_.send(Claim{exam->id});
    if (chance_.percent(5)) return caller_.send(Refuse{exam->id, "not relevant", true});
    const bool is_stroke = exam->request.modality == Modality::ct && chance_.percent(25);
    const char* routine = exam->request.modality == Modality::mr ? "IRM v1" : "TDM v1";
    caller_.send(Accept{exam->id, "R1", is_stroke ? "AVC v3" : routine,
                        is_stroke ? Urgency::p0 : Urgency::p2});
  }

  void read(const actors::Host& local) {
    const bool is_returning = centre_.rooms()->status().state == LocalState::returning;
    if (signed_ && chance_.percent(is_returning ? 30 : 4)) add_addendum();
    if (released_ && chance_.percent(15)) sign(*std::exchange(released_, std::nullopt));
    const Assignment held{caller_.session().exam(), caller_.session().epoch()};
    const Exam* exam = local.room().state().exams().find(held.exam);
    if (!exam || exam->submission.since) return find_work(local, is_returning);
    if (exam->state == ExamState::offered) return caller_.send(AcceptOffer{held.exam, held.epoch});
    if (has(exam->flags, ExamFlag::cancel_asked) && chance_.percent(50))
      return caller_.send(AnswerCancel{held.exam, true, "agreed"});
    if (std::exchange(was_stopped_, false) ||
        (awaits_answer_to_change(*exam) && chance_.percent(5)))
      return acknowledge_change(*exam);
    if (!chance_.percent(town_.calm ? 40 : 15)) return;
    if (!town_.calm && exam->state == ExamState::reading && chance_.percent(20))
      return caller_.send(Preliminary{held.exam, held.epoch, {chance_.draw() | 1}, "wet read"});
    if (!town_.calm && exam->urgency > Urgency::p1 && chance_.percent(10))
      return caller_.send(
          AskRead{held.exam, Purpose::region, Skill::general, Region::head, {}, true, "trauma"});
    if (town_.calm || !chance_.percent(8)) return sign(held);
    released_ = held;
    caller_.send(Release{held.exam, held.epoch, "interrupted"});
  }

  void acknowledge_change(const Exam& exam) {
    const Request& order = exam.request;
    caller_.send(AckChange{
        {exam.id, {}}, order.modality, order.side, order.procedure, exam.stops.revision()});
  }

  void find_work(const actors::Host& local, bool is_returning) {
    if (caller_.session().mode() != ReaderMode::free)
      return caller_.send(SetReader{ReaderMode::free, AcceptMode::manual});
    if (is_returning || town_.calm) return;
    const Exam* moved = any_exam(
        local, chance_, [](const Exam& e) { return is_open(e) && has(e.flags, ExamFlag::moved); });
    if (moved) return read_here(moved->id, LocalCase::moved_exam_taken_back);
    if (!chance_.percent(15)) return;
    const Exam* shared = any_exam(*centre_.host(), chance_, [](const Exam& e) {
      return is_open(e) && stage_of(e) >= ExamState::ready;
    });
    if (shared) read_here(shared->id, LocalCase::copied_from_shared_room);
  }

  void read_here(ExamId exam, LocalCase what) {
    caller_.send(ReadHere{exam, "the hospital cannot wait"}, [this, what](const Answer& answer) {
      if (answer.code == Errc::ok && !answer.duplicate) town_.local.count(what);
    });
  }

  /// A report is stored whatever has become of its exam (T16b).
  void sign(const Assignment& held) {
    const ReportId report{chance_.draw() | 1};
    town_.local.report_sent(centre_.site, report, held.exam, ReportKind::final_);
    Sign command{held.exam, held.epoch, report, usual_text(person_, held.exam),
                 chance_.percent(8) ? "embolism" : ""};
    add_shown_readings(chance_, centre_.local_host()->room().state(), command);
    const bool is_repeat = !sent_for_.insert(held.exam).second;
    caller_.send(command, [this, report, is_repeat, exam = held.exam](const Answer& answer) {
      const Errc code = answer.code;
      town_.world.note("signed_locally " + std::string(errc_name(code)), exam.value, report.value);
      if (code == Errc::ok) signed_ = exam;
      // None of these adds a report: the room has the text, or asks for it again.
      const Why why = answer.reason.why;
      was_stopped_ = why == Why::request_changed;
      if ((is_repeat && answer.duplicate) || was_stopped_ || why == Why::countersigned ||
          why == Why::reviewed_text_changed)
        return;
      if (code == Errc::ok || code == Errc::stale || code == Errc::already_final ||
          code == Errc::unknown_exam) {
        town_.local.report_acknowledged(report);
      }
    });
  }

  void add_addendum() {
    const ReportId report{chance_.draw() | 1};
    const ExamId exam = std::exchange(signed_, {});
    const ReportKind kind = chance_.percent(70) ? ReportKind::addendum : ReportKind::correction;
    town_.local.report_sent(centre_.site, report, exam, kind);
    caller_.send(ReviseReport{exam, report, kind, "besides"}, [this, report](const Answer& answer) {
      if (answer.code == Errc::ok) town_.local.report_acknowledged(report);
    });
  }

  Town& town_;
  Centre& centre_;
  const PersonId person_;
  Chance chance_;
  Caller caller_;
  std::set<ExamId> sent_for_;
  bool was_stopped_ = false;            ///< by a change that they had not acknowledged
  ExamId signed_;                       ///< the last one, until it gets an addendum
  std::optional<Assignment> released_;  ///< given back, and perhaps signed all the same
};

}  // namespace

/// Two readers in one opening of a local room. The first one regulates too.
class LocalUsers::Team {
 public:
  Team(Town& town, Findings& findings, SiteId site, std::uint64_t id)
      : room(id), records_(findings) {
    const std::uint32_t first = person_reader + (site.value - 1u) * readers_per_site;
    for (const auto& [person, role] :
         {std::pair{first, Role::reader}, {first + 1, Role::reader}, {first, Role::regulator}}) {
      sessions.push_back(std::make_unique<LocalSession>(town, records_, site, room, person, role));
    }
  }

  const std::uint64_t room;
  std::vector<std::unique_ptr<LocalSession>> sessions;

 private:
  Records records_;  ///< a local room has log indexes of its own
};

LocalUsers::LocalUsers(Town& town, const Directory& directory, Findings& findings,
                       const std::vector<std::unique_ptr<Person>>& people)
    : town_(town), findings_(findings), people_(people), chance_(town.fork()) {
  for (std::uint16_t i = 1; i <= town.sites; ++i)
    listeners_.push_back(std::make_unique<Listener>(town, SiteId{i}));
  for (const Establishment& hospital : directory.establishments) {
    if (hospital.id.value < feed_hospital) continue;
    std::vector<Listener*> entries;
    for (const SiteId entry_node : hospital.doors)
      entries.push_back(listeners_[entry_node.value - 1u].get());
    const Time pause = entries.size() == 1 ? 8 * second : 16 * second;
    hospitals_.push_back(make_feed_hospital(town, hospital, std::move(entries), pause));
  }
  town.world.join(*this);
  town.world.at(town.world.now() + 1 * second, *this, 0);
}

LocalUsers::~LocalUsers() = default;

void LocalUsers::on_event(std::uint32_t, std::uint64_t) {
  for (std::uint16_t i = 1; i <= town_.sites; ++i) look_after({i});
  town_.world.at(town_.world.now() + chance_.between(500 * ms, 1500 * ms), *this, 0);
}

void LocalUsers::look_after(SiteId site) {
  Centre& centre = town_.centre(site);
  Team*& team = current_[site];
  const bool is_running = centre.rooms() && !centre.is_paused();
  // A restored room has the id of the one that they knew, but not its log.
  const bool is_replaced = !centre.is_up() && centre.is_out();
  if (team && (is_running ? team->room != centre.rooms()->status().room : is_replaced)) {
    for (const auto& session : std::exchange(team, nullptr)->sessions) session->retire();
  }
  if (!is_running) return;
  listeners_[site.value - 1u]->replay();
  const LocalStatus& status = centre.rooms()->status();
  if (status.state == LocalState::awaiting) confirm(site);
  if (!status.room || !centre.local_host()) return;
  if (!team)
    team = teams_.emplace_back(std::make_unique<Team>(town_, findings_, site, status.room)).get();
  for (const auto& session : team->sessions) session->act(*centre.local_host());
}

/// The node decides which of them may.
void LocalUsers::confirm(SiteId site) {
  for (const auto& person : people_) {
    Caller& caller = *person->caller();
    const Role role = caller.session().wish().role;
    const bool may_try = role == Role::site_lead || role == Role::duty_head || role == Role::reader;
    if (may_try && caller.is_connected_to(site) && chance_.percent(50))
      caller.confirm_working_alone();
  }
}

}  // namespace vigie::sim
