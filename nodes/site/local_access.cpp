#include "nodes/site/local_access.hpp"

#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/levels.hpp"
#include "actors/core/room/local_room.hpp"

namespace vigie::site {

LocalRoomPort::Phase LocalAccess::phase() const {
  constexpr Phase phases[] = {Phase::closed, Phase::awaiting_confirmation, Phase::open,
                              Phase::returning};
  return phases[static_cast<std::size_t>(state_.load())];
}

void LocalAccess::propose(Command command, std::function<void(const Answer&)> done) {
  room_.post_one(actors::AskRooms{[command = std::move(command), done = std::move(done)](
                                      actors::Rooms& rooms, actors::Now now) mutable {
    rooms.propose_local(now, std::move(command), std::move(done));
  }});
}

void LocalAccess::take_over(ExamId shared, std::function<void(const Answer&)> done) {
  propose(ReadHere{shared, {}}, std::move(done));
}

void LocalAccess::find(std::vector<ExamQuery> queries,
                       std::function<void(std::vector<std::vector<Exam>>)> done) {
  room_.post_one(actors::AskRooms{
      [queries = std::move(queries), done = std::move(done)](actors::Rooms& rooms, actors::Now) {
        const actors::Host* local = rooms.local();
        done(local ? room::look_up(local->room().state(), queries)
                   : std::vector<std::vector<Exam>>(queries.size()));
      }});
}

void LocalAccess::catch_up(std::function<void(Errc)> done) {
  room_.post_one(actors::AskRooms{[done = std::move(done)](actors::Rooms& rooms, actors::Now now) {
    actors::Host* local = rooms.local();
    local ? local->on_barrier(now, done) : done(Errc::no_leader);
  }});
}

Level LocalAccess::level() const { return room::levels::of_local_rooms; }

void LocalAccess::outdated_copies(std::function<void(std::vector<Exam>)> done) {
  room_.post_one(actors::AskRooms{[done = std::move(done)](actors::Rooms& rooms, actors::Now) {
    const actors::Host* local = rooms.local();
    done(local ? room::outdated_copies(local->room().state()) : std::vector<Exam>{});
  }});
}

void LocalAccess::confirm_copy(ExamId copy, std::function<void(const Answer&)> done) {
  propose(room::copy_confirmation(copy), std::move(done));
}

void LocalAccess::stored_reports(std::function<void(std::vector<FileReport>)> done) {
  room_.post_one(actors::Ask{
      [done = std::move(done)](actors::Host& host, actors::Now) { done(host.kept_reports()); }});
}

}  // namespace vigie::site
