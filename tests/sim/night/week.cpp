#include "tests/sim/night/week.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

#include "actors/core/views/waits.hpp"
#include "tests/sim/night/attention.hpp"
#include "tests/sim/night/federation.hpp"

namespace vigie::night {
namespace {

/// The ordinary work on one exam, in the order of its steps. Attention handles what becomes due.
class Journey {
 public:
  Journey(StaffedRoom& room, AlertCounts& counts, const Arrival& arrival, VitalHabit habit)
      : room_(room),
        counts_(counts),
        arrival_(arrival),
        habit_(habit),
        random_(seed()),
        until_scan_(around(assumed::protocol_to_scan[arrival.urgency])),
        scan_(around(assumed::scan(kinds[arrival.kind].modality))),
        unread_(arrival.read),
        has_question_(happens(assumed::question_share[arrival.urgency])),
        lacks_images_(happens(assumed::more_images_share)) {}

  /// The staffing follows the time at which exams are ready, so the request comes before that.
  FedTime requested_at() const { return {(start + arrival_.at - until_scan_ - scan_).value}; }

  bool is_finished() const {
    if (!is_signed_) return false;
    return !room_.state().exams().find(id_) ||
           views::waits_of(exam(), room_.state().directory().rules).empty();
  }

  ExamId submit(std::size_t number) {
    const Kind& kind = kinds[arrival_.kind];
    Request request;
    request.establishment = hospital_of(arrival_.hospital);
    request.key = {{request.establishment.value}, {}, std::to_string(number)};
    request.modality = kind.modality;
    request.region = kind.region;
    request.age_class = AgeClass::adult;
    request.asked = std::max(arrival_.urgency, Urgency::p1);
    id_ = room_.send(StaffedRoom::node, Submit{{request}, {}}).exam;
    counts_.add(Counted::exams, std::string(name_of(arrival_.urgency)), cohort(), id_);
    attention_.emplace(room_, counts_, id_, cohort(), ~seed());
    regulate();
    return id_;
  }

  void take(const Event& event, presentation::Alert for_duty_head) {
    attention_->take(event, for_duty_head);
    if (event.kind == EventKind::read_accepted) read();
    if (event.kind == EventKind::read_suspended) unread_ = unread_ - (room_.now() - read_since_);
    if (once_told_ && !has_pending_instruction()) std::exchange(once_told_, {})();
  }

 private:
  using Work = std::function<void()>;

  // Regulation.

  void regulate() {
    after(assumed::reaction, [this] { claim(around(assumed::decision[arrival_.urgency])); });
  }

  /// A screen renews its claim.
  void claim(Millis left) {
    room_.send(StaffedRoom::regulator, Claim{id_});
    if (left > 2_min) return after(2_min, [this, left] { claim(left - 2_min); });
    after(left, [this] { std::exchange(has_question_, false) ? ask() : accept(); });
  }

  void ask() {
    instruct(StaffedRoom::regulator, AskInfo{id_, "since when?"}, Role::requester);
    once_told(around(assumed::answer), [this] {
      room_.send(is_on_board() ? at_hospital(Role::requester) : StaffedRoom::node,
                 ProvideInfo{{id_, {}}, "today"});
      regulate();
    });
  }

  void accept() {
    room_.send(StaffedRoom::regulator, Accept{id_, "yes", protocol(), arrival_.urgency});
    after(until_scan_ / 2, [this] {
      exchange_messages();
      if (happens(assumed::revision_share)) revise("thin slices");
      if (happens(assumed::no_injection_share)) revise("do not inject");
      if (happens(assumed::hold_share)) return hold();
      after(until_scan_ / 2, [this] { scan(); });
    });
  }

  void exchange_messages() {
    if (happens(assumed::message_to_hospital_share))
      instruct(StaffedRoom::regulator, PostMessage{id_, {1}, Role::requester, "note"},
               Role::requester);
    if (!happens(assumed::message_from_hospital_share) || !is_on_board()) return;
    room_.send(at_hospital(Role::requester), PostMessage{id_, {2}, Role::regulator, "note"});
    after(assumed::reaction, [this] { room_.send(StaffedRoom::regulator, ReadMessages{id_}); });
  }

  void revise(const std::string& instructions) {
    instruct(StaffedRoom::regulator, ReviseProtocol{id_, protocol(), "new facts", instructions},
             Role::technologist);
  }

  void hold() {
    instruct(StaffedRoom::regulator, Hold{id_, "laboratory"}, Role::technologist);
    after(around(assumed::hold), [this] {
      instruct(StaffedRoom::regulator, Resume{id_}, Role::technologist);
      once_told(until_scan_ / 2, [this] { scan(); });
    });
  }

  // The hospital.

  void instruct(PersonId sender, Command command, Role addressee) {
    room_.send(sender, std::move(command));
    if (!is_on_board()) return;
    after(assumed::opening, [this, addressee] {
      const std::uint32_t shown = before_first_instruction + exam().instructions_issued;
      room_.send(at_hospital(addressee), AckInstructions{{id_, {}}, shown});
      if (!exam().messages.empty()) room_.send(at_hospital(addressee), ReadMessages{id_});
    });
  }

  bool has_pending_instruction() const {
    return std::ranges::any_of(exam().to_hospital, &Instruction::is_pending);
  }

  void once_told(Millis delay, Work work) {
    once_told_ = [this, delay, work = std::move(work)] { after(delay, work); };
  }

  void scan() {
    room_.send(StaffedRoom::node, AcquisitionStarted{{id_, {}}});
    after(scan_, [this] { send_images(); });
  }

  void send_images() {
    const std::uint32_t total = exam().images + 300;
    room_.send(StaffedRoom::node, ImagesProgress{{id_, {}}, exam().images + 1, total});
    after(assumed::transfer, [this, total] {
      room_.send(StaffedRoom::node, ImagesProgress{{id_, {}}, total, total});
    });
  }

  void deliver(ReportVersion version) {
    after(assumed::feed_ack, [this, version] {
      room_.send(StaffedRoom::node, DeliveryResult{id_, version, 0, DeliveryOutcome::acked, {}});
    });
    if (!is_on_board() || !has(exam().flags, ExamFlag::critical)) return;
    after(assumed::opening,
          [this] { room_.send(at_hospital(Role::requester), AckCritical{{id_, {}}}); });
  }

  // The reader.

  void read() {
    read_since_ = room_.now();
    while_reading(lacks_images_ ? unread_ / 2 : unread_,
                  [this] { lacks_images_ ? want_images() : sign(); });
    if (arrival_.urgency != Urgency::p0) return;
    const Millis in_time = exam().deadline - room_.now() - assumed::margin;
    if (habit_ == VitalHabit::first_result)
      while_reading(std::max(in_time, assumed::first_result_min), [this] { tell_first_result(); });
    if (habit_ == VitalHabit::defer)
      while_reading(std::max(in_time, assumed::reaction.low), [this] { defer_report(); });
  }

  void tell_first_result() {
    counts_.add(Counted::reader_actions, "p0 first result", cohort(), id_, room_.now());
    room_.send(exam().reader, TellResult{id_, "doctor", "first result"});
  }

  /// The room refuses a second deferral.
  void defer_report() {
    attention_->defer(exam().reader, "report");
    while_reading(1_min * assumed::deferral_minutes[Urgency::p0] - assumed::margin,
                  [this] { tell_first_result(); });
  }

  void want_images() {
    lacks_images_ = false;
    unread_ = unread_ / 2;
    instruct(exam().reader, WantImages{id_, exam().epoch, "late phase"}, Role::technologist);
    once_told(around(assumed::more_images), [this] { send_images(); });
  }

  void sign() {
    const PersonId author = exam().reader;
    const bool is_critical = happens(assumed::critical_share[arrival_.urgency]);
    room_.send(author,
               Sign{id_, exam().epoch, {id_.value * 2}, "report", is_critical ? "finding" : ""});
    is_signed_ = true;
    deliver({1});
    if (!happens(assumed::correction_share)) return;
    after(around(assumed::correction), [this, author] {
      room_.send(author,
                 ReviseReport{id_, {id_.value * 2 + 1}, ReportKind::correction, "corrected"});
      deliver({2});
    });
  }

  /// Drops the work if this reading ends or is interrupted first.
  void while_reading(Millis delay, Work work) {
    after(delay, [this, epoch = exam().epoch, work = std::move(work)] {
      if (exam().state == ExamState::reading && exam().epoch == epoch) work();
    });
  }

  void after(Millis delay, Work work) { room_.at(room_.now() + delay, std::move(work)); }
  void after(assumed::Range range, Work work) {
    after(draw_delay(random_, range), std::move(work));
  }
  Millis around(Millis mean) {
    return {std::llround(random_.lognormal(static_cast<double>(mean.value), assumed::variation))};
  }
  bool happens(double share) { return random_.uniform() < share; }
  /// Each exam has its own random numbers, so that runs can be compared exam by exam.
  std::uint64_t seed() const { return static_cast<std::uint64_t>(arrival_.at.value); }

  const Exam& exam() const { return *room_.state().exams().find(id_); }
  std::string protocol() const { return protocol_for(arrival_.kind, kinds[arrival_.kind].vital); }
  PersonId at_hospital(Role role) const {
    return StaffedRoom::person_at(hospital_of(arrival_.hospital), role);
  }
  bool is_on_board() const { return arrival_.hospital % 2 == 0; }
  Cohort cohort() const {
    if (arrival_.is_in_burst) return Cohort::mass_casualty;
    return is_on_board() ? Cohort::on_board : Cohort::off_board;
  }

  StaffedRoom& room_;
  AlertCounts& counts_;
  Arrival arrival_;
  VitalHabit habit_;
  capacity::Random random_;
  Millis until_scan_, scan_, unread_;
  bool has_question_, lacks_images_, is_signed_ = false;
  ExamId id_;
  FedTime read_since_;
  Work once_told_;
  std::optional<Attention> attention_;
};

LoadOptions day_of_week(LoadOptions load, int day) {
  load.days = 1;
  load.seed = load.seed * 1000 + static_cast<std::uint64_t>(day);
  load.day = day % 7 >= 5 ? Day::weekend : Day::weekday;
  return load;
}

/// With one more day, for the exams of the last evening.
capacity::Staff staff_of_week(const LoadOptions& load, const StaffingRule& rule) {
  capacity::Staff staff;
  for (std::uint16_t centre = 0; centre < eight_centres().size(); ++centre) {
    std::vector<int> counts;
    for (int day = 0; day <= load.days; ++day) {
      const Staffing staffing = staffing_for(day_of_week(load, day), rule, eight_centres());
      for (const auto& hour : staffing.readers) counts.push_back(hour[centre]);
    }
    capacity::add_hourly_readers(staff, site_of(centre), start, counts);
  }
  return staff;
}

}  // namespace

Result<AlertCounts> run_week(const LoadOptions& load, const StaffingRule& rule, VitalHabit habit) {
  AlertCounts counts;
  std::deque<Journey> journeys;
  std::map<ExamId, Journey*> by_exam;
  presentation::EventAlerts duty_screen(Role::duty_head, StaffedRoom::duty_head);
  StaffedRoom room(staff_of_week(load, rule), [&](const Event& event) {
    const presentation::Alert alert = duty_screen.take(event);
    if (event.exam) by_exam.at(event.exam)->take(event, alert);
  });
  for (int day = 0; day < load.days; ++day) {
    for (Arrival arrival : draw_load(day_of_week(load, day))) {
      arrival.at = arrival.at + 24_h * day;
      Journey* journey = &journeys.emplace_back(room, counts, arrival, habit);
      room.at(journey->requested_at(),
              [&by_exam, journey] { by_exam.emplace(journey->submit(by_exam.size()), journey); });
    }
  }
  if (auto ran = room.run({(start + 24_h * (load.days + 1)).value}); !ran) return ran.error();
  if (!std::ranges::all_of(journeys, &Journey::is_finished))
    return Error{Errc::bad_value, "exams are unfinished a day after the last arrival: add readers"};
  return counts;
}

}  // namespace vigie::night
