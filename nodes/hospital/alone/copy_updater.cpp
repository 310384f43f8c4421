#include "nodes/hospital/alone/copy_updater.hpp"

#include <algorithm>
#include <utility>

namespace vigie::hospital {
namespace {

/// Those of `rooms`' orders that refer to the local exam with that key.
std::vector<hl7::Order> orders_about(const OrderKey& key, const BothRooms& rooms) {
  std::vector<hl7::Order> orders;
  for (std::size_t i = 0; i < rooms.matches().size(); ++i) {
    const auto is_it = [&](const Exam* exam) {
      return exam->request.key == key && rooms.is_local(*exam);
    };
    if (std::ranges::any_of(rooms.exams_of(i), is_it)) orders.push_back(rooms.received(i));
  }
  return orders;
}

}  // namespace

CopyUpdater::CopyUpdater(OrderRun::Ports shared, LocalRoomPort& local, const MessageStore& store,
                         std::string federation, MessageReplay::Parse parse)
    : shared_(std::move(shared)),
      local_(local),
      store_(store),
      federation_(std::move(federation)),
      parse_(std::move(parse)) {}

void CopyUpdater::update(Done done) {
  waiting_.push_back(std::move(done));
  if (waiting_.size() == 1) update_next();
}

void CopyUpdater::update_next() {
  local_.outdated_copies(
      [this, inbox = shared_.inbox, callers = waiting_.size()](std::vector<Exam> copies) {
        inbox->post([this, callers, copies = std::move(copies)] {
          if (!copies.empty()) return apply_stored(copies.front(), 0);
          // A later caller may know of a copy that is newer than this answer.
          waiting_.size() == callers ? finish(Errc::ok) : update_next();
        });
      });
}

void CopyUpdater::confirm(ExamId copy) {
  local_.confirm_copy(copy, [this, inbox = shared_.inbox](const Answer& answer) {
    inbox->post([this, code = answer.code] { code == Errc::ok ? update_next() : finish(code); });
  });
}

void CopyUpdater::finish(Errc code) {
  for (const Done& done : std::exchange(waiting_, {})) done(code);
}

/// The messages stay stored, and a refusal is reported when they are replayed.
void CopyUpdater::apply_stored(const Exam& copy, std::uint64_t number) {
  const std::vector<Subject> subjects = subjects_of(copy, federation_);
  for (auto at = store_.all().upper_bound(number); at != store_.all().end(); ++at) {
    const std::vector<Subject>& own = at->second.subjects;
    if (std::ranges::find_first_of(own, subjects) == own.end()) continue;
    auto message = parse_(at->second);
    if (!message && message.error().code == Errc::busy) return finish(Errc::busy);
    if (!message || message->orders.empty()) continue;
    const auto applied = [this, copy, number = at->first](const Verdict& verdict) {
      const Errc* code = std::get_if<Errc>(&verdict.answer);
      code ? finish(*code) : apply_stored(copy, number);
    };
    auto found = [this, applied, copy, number = at->first,
                  about = *message](const std::shared_ptr<const BothRooms>& rooms) mutable {
      about.orders = orders_about(copy.request.key, *rooms);
      if (about.orders.empty()) return apply_stored(copy, number);
      run_in({local_, local_, shared_.inbox}, about, applied);
    };
    return BothRooms::look_up(local_, shared_, message->context, message->orders, found);
  }
  confirm(copy.id);
}

}  // namespace vigie::hospital
