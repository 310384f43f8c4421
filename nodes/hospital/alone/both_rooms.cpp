#include "nodes/hospital/alone/both_rooms.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/plan/order_requests.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::hospital {
namespace {

std::vector<hl7::Order> with_keys(std::vector<hl7::Order> orders, std::string_view federation) {
  for (hl7::Order& order : orders) complete(order, federation);
  return orders;
}

Subject subject_of_order(const OrderKey& key, std::string_view federation) {
  return patient_key(federation, key.legal_entity, "\norder\n" + key.number).low;
}

const Exam* with_order_key(const std::vector<Exam>& exams, const OrderKey& key) {
  const auto at =
      std::ranges::find_if(exams, [&](const Exam& exam) { return exam.request.key == key; });
  return at == exams.end() ? nullptr : &*at;
}

/// Another centre may be reading it, or has read it.
bool is_readable(const Exam& exam) { return stage_of(exam) >= ExamState::ready && !is_ended(exam); }

/// Nothing: the order only repeats what the exam has, or reports its progress.
std::optional<StoredChange::Kind> change_of(const hl7::Order& order, const Exam& exam,
                                            const Surroundings& around) {
  using Kind = StoredChange::Kind;
  if (order.action == hl7::Action::cancel) return Kind::cancel;
  const Assessment assessment = assess_merge(order, exam, around);
  if (assessment.impact == Impact::quiet && !assessment.has_new_text) return std::nullopt;
  if (hl7::is_about_patient(order.action)) return Kind::patient;
  return assessment.concerns.contains(Concern::side) ? Kind::side : Kind::order;
}

class RoomChooser {
 public:
  RoomChooser(const BothRooms& rooms, bool is_open, const MessageStore& store)
      : rooms_(rooms), matches_(rooms.matches()), is_open_(is_open), store_(store) {}

  RoomChoice choose() && {
    std::vector<Rooms> all;
    for (std::size_t i = 0; i < matches_.size(); ++i) all.push_back(rooms_of(i));
    const auto is_shared = [](const Rooms& one) { return !one.is_local && !one.is_stored; };
    choice_.is_for_shared_room = !is_open_ && std::ranges::all_of(all, is_shared);
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].is_local) {
        choice_.local.push_back(all[i].is_new ? rooms_.as_new_order(i) : rooms_.received(i));
      }
      if (all[i].is_stored || all[i].is_shared) store(i, all[i].is_local);
    }
    return std::move(choice_);
  }

 private:
  struct Rooms {
    bool is_local = false, is_stored = false, is_shared = false;
    bool is_new = false;  ///< it creates a local exam
  };

  std::vector<Subject> subjects(std::size_t i) const {
    const std::string_view federation = matches_.around().federation;
    std::vector<Subject> all = subjects_of(matches_.order(i), federation);
    for (const Exam* exam : rooms_.exams_of(i))
      all.push_back(subject_of_order(exam->request.key, federation));
    return all;
  }

  Rooms rooms_of(std::size_t i) {
    const hl7::Action action = matches_.order(i).action;
    if (action == hl7::Action::nothing) return {};
    Rooms rooms = hl7::is_about_patient(action) ? rooms_of_patient(i) : rooms_of_order(i);
    if (rooms.is_shared && store_.has_any(subjects(i))) rooms.is_stored = true;
    return rooms;
  }

  Rooms rooms_of_patient(std::size_t i) const {
    const auto exams = rooms_.exams_of(i);
    const bool has_local =
        std::ranges::any_of(exams, [this](const Exam* exam) { return rooms_.is_local(*exam); });
    if (!is_open_ && !has_local) return {.is_shared = true};
    // Most ADT messages concern no exam. They must not take the space of those that do.
    const bool may_have_closed = !matches_.order(i).prior.pid.empty();
    return {.is_local = true,
            .is_stored = !exams.empty() || may_have_closed || !store_.is_half_full()};
  }

  Rooms rooms_of_order(std::size_t i) {
    const auto exams = rooms_.exams_of(i);
    const bool is_over =
        exams.size() == 1 && !rooms_.is_local(*exams[0]) && hl7::is_over(exams[0]->state);
    if (exams.empty() || is_over) {
      if (!is_open_) return {.is_shared = true};
      if (is_over ? orders_again(i) : creates_exam(i)) return {.is_local = true, .is_new = true};
      if (follows_new_order(i)) return {.is_local = true};
      if (exams.empty() && matches_.order(i).action == hl7::Action::cancel) {
        choice_.early_cancellations.push_back(rooms_.received(i));
      }
      return {.is_stored = true};
    }
    Rooms rooms;
    for (const Exam* exam : exams) add_room_of(*exam, rooms);
    return rooms;
  }

  void add_room_of(const Exam& exam, Rooms& rooms) {
    if (rooms_.is_local(exam)) {
      const Exam* shared = rooms_.in_shared_copy(exam);
      rooms.is_local = true;
      rooms.is_stored = rooms.is_stored || (shared && is_readable(*shared));
    } else if (!is_open_) {
      rooms.is_shared = true;
    } else if (stage_of(exam) >= ExamState::ready) {
      rooms.is_stored = true;
    } else {
      choice_.to_take_over.push_back(exam.id);
      rooms.is_local = true;
    }
  }

  bool creates_exam(std::size_t i) const {
    const hl7::Order& order = matches_.order(i);
    if (order.action == hl7::Action::submit) return true;
    if (!order.can_be_request || order.action == hl7::Action::cancel) return false;
    return order.action == hl7::Action::amend || order.action == hl7::Action::release ||
           order.action == hl7::Action::acquisition_complete ||
           matches_.around().unknown_status == settings::FeedUnknownStatus::request;
  }

  /// The order's shared exam was refused, cancelled or closed.
  bool orders_again(std::size_t i) const {
    const hl7::Order& order = matches_.order(i);
    const Exam& exam = *matches_.exam(i);
    switch (order.action) {
      case hl7::Action::submit:
        return order.message_id.empty() || order.message_id != exam.message_id;
      case hl7::Action::amend:
        return matches_.is_ordered_again(i);
      case hl7::Action::acquisition_complete:
        return order.can_be_request && is_cancelled_by_hospital(exam);
      default:
        return false;
    }
  }

  /// Another order of the same message creates the exam.
  bool follows_new_order(std::size_t i) const {
    for (std::size_t other = 0; other < matches_.size(); ++other) {
      const bool is_same = matches_.order(other).request.key == matches_.order(i).request.key;
      if (is_same && !matches_.exam(other) && creates_exam(other)) return true;
    }
    return false;
  }

  void store(std::size_t i, bool is_local_too) {
    choice_.stored.push_back(i);
    for (const Subject subject : subjects(i)) choice_.subjects.push_back(subject);
    // Not among subjects(): a new order must not be stored because its patient has a message.
    if (const PatientKey patient = matches_.order(i).request.patient_key)
      choice_.subjects.push_back(patient.low);
    const bool is_named = !is_local_too && !hl7::is_about_patient(matches_.order(i).action);
    for (const Exam* exam : rooms_.exams_of(i)) {
      if (is_named) choice_.stored_exams.push_back(exam->id);
      const Exam* shared = rooms_.in_shared_copy(*exam);
      if (shared == nullptr || shared->timeline.empty()) continue;
      choice_.seen = std::max(choice_.seen, shared->timeline.back().index);
      if (const auto kind = change_of(matches_.order(i), *shared, matches_.around())) {
        choice_.changes.push_back({shared->id, *kind});
      }
    }
  }

  const BothRooms& rooms_;
  const OrderMatches& matches_;
  bool is_open_;
  const MessageStore& store_;
  RoomChoice choice_;
};

}  // namespace

std::vector<Subject> subjects_of(const hl7::Order& order, std::string_view federation) {
  const OrderKey& key = order.request.key;
  if (!hl7::is_about_patient(order.action)) {
    std::vector<Subject> subjects = {subject_of_order(key, federation)};
    if (!order.filler.number.empty())
      subjects.push_back(subject_of_order(order.filler, federation));
    return subjects;
  }
  std::vector<Subject> subjects = {
      patient_key(federation, key.legal_entity, order.patient_number).low};
  const auto add = [&](const std::string& number) {
    if (!number.empty()) subjects.push_back(patient_key(federation, key.legal_entity, number).low);
  };
  add(order.prior_patient_number);
  if (!order.prior.pid.empty() && order.prior_patient_number.empty()) subjects.push_back(0);
  for (const hl7::PatientNumber& one : order.numbers) add(one.number);
  return subjects;
}

/// Subject 0 is that of the ADT messages that name their patient only by an INS.
std::vector<Subject> subjects_of(const OrderKey& key, const PatientKey& patient,
                                 std::string_view federation) {
  return {subject_of_order(key, federation), patient.low, 0};
}

Subject subject_of_engine(std::string_view feed, std::string_view federation) {
  return patient_key(federation, {}, "\nengine\n" + std::string(feed)).low;
}

BothRooms::BothRooms(OrderRun::Context context, std::vector<hl7::Order> orders)
    : context_(std::move(context)),
      received_(std::move(orders)),
      orders_(with_keys(received_, context_.federation)),
      queries_(orders_, context_.federation) {}

/// The local room comes first: an exam that leaves it in between is in the shared copy by then.
void BothRooms::look_up(ExamLookup& local, const OrderRun::Ports& shared, OrderRun::Context context,
                        std::vector<hl7::Order> orders, Done done) {
  std::shared_ptr<BothRooms> rooms;
  const auto make = [&] {
    rooms = std::make_shared<BothRooms>(std::move(context), std::move(orders));
  };
  if (!telemetry::completes("hl7_matching", make)) return done(nullptr);
  local.find(rooms->queries_.all(), [=, done = std::move(done)](Found in_local) {
    shared.inbox->post([=, in_local = std::move(in_local)] {
      shared.lookup.find(rooms->queries_.all(), [=](Found in_shared) {
        shared.inbox->post([=, in_shared = std::move(in_shared)] {
          const auto match = [&] { rooms->match(in_local, in_shared); };
          done(telemetry::completes("hl7_matching", match) ? rooms : nullptr);
        });
      });
    });
  });
}

void BothRooms::match(const Found& local, const Found& shared) {
  Found both(shared.size());
  for (std::size_t i = 0; i < both.size(); ++i) {
    for (const Exam& exam : local[i]) {
      if (has_left(exam)) continue;
      both[i].push_back(exam);
      local_.push_back(exam);
    }
  }
  for (std::size_t i = 0; i < both.size(); ++i) {
    for (const Exam& exam : shared[i]) {
      if (!with_order_key(local_, exam.request.key)) both[i].push_back(exam);
      shared_.push_back(exam);
    }
  }
  order_candidates_ = queries_.by_order(both);
  for (OrderCandidates& one : order_candidates_)
    one.successor.reset();  // the run in the chosen room follows merges
  around_.emplace(Surroundings{*context_.directory, context_.federation, true, false,
                               context_.unknown_status, context_.time});
  matches_.emplace(order_candidates_, *around_);
}

std::vector<const Exam*> BothRooms::exams_of(std::size_t i) const {
  std::vector<const Exam*> exams;
  if (hl7::is_about_patient(orders_[i].action)) {
    for (const Exam& exam : order_candidates_[i].exams) exams.push_back(&exam);
    for (const Exam& exam : order_candidates_[i].renumbered) exams.push_back(&exam);
  } else if (const Exam* exam = matches_->exam(i)) {
    exams = matches_->match(i).parts;
    exams.insert(exams.begin(), exam);
  }
  return exams;
}

bool BothRooms::is_local(const Exam& exam) const {
  return with_order_key(local_, exam.request.key) != nullptr;
}

const Exam* BothRooms::in_shared_copy(const Exam& exam) const {
  return with_order_key(shared_, exam.request.key);
}

hl7::Order BothRooms::as_new_order(std::size_t i) const {
  hl7::Order order = received_[i];
  const auto is_shared = [this](const Exam& exam) { return !is_local(exam); };
  if (std::ranges::none_of(order_candidates_[i].exams, is_shared)) return order;
  order.request = OrderRequests(*matches_).new_request(i, {});
  order.request.sealed =
      with_known_hazards(order.request.sealed, order_candidates_[i], matches_->exam(i));
  if (order.request.key == orders_[i].request.key) {
    order.request.key = received_[i].request.key;
  } else {
    order.keyed_by_filler = false;  // the new key has the filler's mark already
  }
  return order;
}

RoomChoice choose_rooms(const BothRooms& rooms, bool is_local_room_open,
                        const MessageStore& store) {
  return RoomChooser(rooms, is_local_room_open, store).choose();
}

}  // namespace vigie::hospital
