#include "nodes/hospital/alone/both_rooms.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"
#include "nodes/hospital/plan/order_requests.hpp"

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
  for (const hl7::PatientNumber& one : order.numbers) add(one.number);
  return subjects;
}

/// Subject 0 is that of the ADT messages that name their patient only by an INS.
std::vector<Subject> subjects_of(const Exam& exam, std::string_view federation) {
  return {subject_of_order(exam.request.key, federation), exam.request.patient_key.low, 0};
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
  const auto rooms = std::make_shared<BothRooms>(std::move(context), std::move(orders));
  local.find(rooms->queries_.all(), [=, done = std::move(done)](Found in_local) {
    shared.inbox->post([=, in_local = std::move(in_local)] {
      shared.lookup.find(rooms->queries_.all(), [=](Found in_shared) {
        shared.inbox->post([=, in_shared = std::move(in_shared)] {
          rooms->match(in_local, in_shared, shared.lookup.level());
          done(rooms);
        });
      });
    });
  });
}

void BothRooms::match(const Found& local, const Found& shared, Level level) {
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
  looked_ = queries_.by_order(both, nullptr);
  for (Looked& one : looked_) one.successor.reset();  // the run in the chosen room follows merges
  around_.emplace(Surroundings{*context_.directory, context_.federation, level, true, false,
                               context_.unknown_status, context_.time});
  matches_.emplace(looked_, *around_);
}

std::vector<const Exam*> BothRooms::exams_of(std::size_t i) const {
  std::vector<const Exam*> exams;
  if (hl7::is_about_patient(orders_[i].action)) {
    for (const Exam& exam : looked_[i].exams) exams.push_back(&exam);
    for (const Exam& exam : looked_[i].renumbered) exams.push_back(&exam);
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
  if (std::ranges::none_of(looked_[i].exams, is_shared)) return order;
  order.request = OrderRequests(*matches_).new_request(i, {});
  if (order.request.key == orders_[i].request.key) {
    order.request.key = received_[i].request.key;
  } else {
    order.keyed_by_filler = false;  // the new key has the filler's mark already
  }
  return order;
}

}  // namespace vigie::hospital
