#include "nodes/hospital/order_submission.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/revision.hpp"
#include "nodes/hospital/stored_order.hpp"

namespace vigie::hospital {
namespace {

constexpr int submission_rounds_max = 4;

bool is_for_another_patient(const Exam& stored, const Request& request) {
  return hl7::are_two_people(hl7::unsealed(stored.request.sealed).identity,
                             hl7::unsealed(request.sealed).identity);
}

bool needs_amend(const Exam& stored, const Request& merged) {
  const Request& known = stored.request;
  const bool adds_prior = std::ranges::any_of(merged.priors, [&](const std::string& prior) {
    return std::ranges::find(known.priors, prior) == known.priors.end();
  });
  return has(stored.flags, ExamFlag::announced) || merged.side != known.side || adds_prior ||
         changes_request(stored, known, merged);
}

Answer known_already(const Exam& stored) {
  Answer answer;
  answer.exam = stored.id;
  if (!stored.timeline.empty()) answer.index = stored.timeline.front().index;
  answer.duplicate = true;
  return answer;
}

}  // namespace

OrderSubmission::OrderSubmission(Submit submit, std::shared_ptr<const Directory> directory,
                                 UtcTime now)
    : directory_(std::move(directory)), now_(now), message_id_(std::move(submit.message_id)) {
  for (Request& request : submit.requests) {
    items_.push_back({with_codes_in_payload(std::move(request))});
  }
  begin_round();
}

void OrderSubmission::begin_round() {
  ++round_;
  planned_.clear();
  look_up_from(0);
}

void OrderSubmission::look_up_from(std::size_t item) {
  while (item < items_.size() && items_[item].answer) ++item;
  if (item == items_.size()) return plan();
  searching_ = item;
  items_[item].stored.reset();
  search(Search::by_order_number, items_[item].request.key.number);
}

void OrderSubmission::search(Search how, std::string argument) {
  search_ = how;
  next_ = Lookup{how == Search::in_list ? QueryKind::exams : QueryKind::exam, std::move(argument)};
}

void OrderSubmission::on_reply(Errc code, std::string_view json) {
  Item& item = items_[searching_];
  const OrderKey& key = item.request.key;
  if (code == Errc::ok && search_ == Search::in_list) {
    std::string number = open_exam_in_list(json, key, *directory_);
    if (!number.empty()) return search(Search::by_exam_number, std::move(number));
  } else if (code == Errc::ok) {
    item.stored = open_exam_in_detail(json, key, *directory_);
    if (!item.stored && search_ == Search::by_order_number) {
      return search(Search::in_list, key.number);
    }
  }
  look_up_from(searching_ + 1);
}

void OrderSubmission::plan() {
  Submit submit{{}, message_id_};
  std::vector<std::size_t> submitted;
  for (std::size_t i = 0; i < items_.size(); ++i) {
    Item& item = items_[i];
    if (item.answer) continue;
    Request request = item.request;
    if (item.stored) {
      const Exam& stored = *item.stored;
      if (is_for_another_patient(stored, request)) {
        return finish(refuse(error_of(Errc::other_patient, Why::order, {request.key.number})));
      }
      Request merged = merged_into_stored(stored, request, {{}, now_});
      if (needs_amend(stored, merged)) {
        Amend amend{std::move(merged), message_id_, false, seen_of(stored.request)};
        planned_.push_back({std::move(amend), {i}});
        continue;
      }
      if (round_ > 1) {
        item.answer = known_already(stored);
        continue;
      }
      // The node that answered may lag and the exam be cancelled by now, so the room decides.
      if (without_trailer(request.sealed) != without_trailer(stored.request.sealed)) {
        request = std::move(merged);
      }
    }
    submit.requests.push_back(std::move(request));
    submit.seen.emplace_back();
    submitted.push_back(i);
  }
  if (!submitted.empty()) planned_.push_front({std::move(submit), std::move(submitted)});
  send_next();
}

void OrderSubmission::send_next() {
  if (planned_.empty()) return finish({});
  next_ = planned_.front().command;
}

bool OrderSubmission::needs_new_lookup(const Planned& sent, const Answer& answer) const {
  if (answer.code == Errc::stale) return true;
  if (std::holds_alternative<Amend>(sent.command)) {  // its exam has ended since
    return answer.code == Errc::unknown_key_order || answer.code == Errc::wrong_state;
  }
  // The room compares with the first version of an order, which this one may be changing back to.
  const auto is_unseen = [&](std::size_t item) { return !items_[item].stored; };
  return answer.duplicate && round_ == 1 && std::ranges::any_of(sent.items, is_unseen);
}

void OrderSubmission::on_answer(const Answer& answer) {
  const Planned sent = std::move(planned_.front());
  planned_.pop_front();
  if (needs_new_lookup(sent, answer)) {
    if (round_ < submission_rounds_max) return begin_round();
    return finish(
        refuse(Error{Errc::busy,
                     "the order number is in use, and its exam could not be read to merge "
                     "this change; the exam is unchanged, send the order again"}));
  }
  if (answer.code != Errc::ok) return finish(answer);
  for (std::size_t i = 0; i < sent.items.size(); ++i) {
    Answer& own = items_[sent.items[i]].answer.emplace(answer);
    if (i < answer.exams.size()) own.exam = answer.exams[i];
    own.exams.clear();
    if (std::holds_alternative<Amend>(sent.command) && own.text.empty()) own.text = "amended";
  }
  send_next();
}

void OrderSubmission::finish(const Answer& for_unanswered) {
  Finished finished;
  for (const Item& item : items_) finished.answers.push_back(item.answer.value_or(for_unanswered));
  next_ = std::move(finished);
}

}  // namespace vigie::hospital
