#include "nodes/site/room_lookup.hpp"

#include <utility>

#include "actors/core/room/exam_lookup.hpp"

namespace vigie::site {
void RoomLookup::find(std::vector<ExamQuery> queries,
                      std::function<void(std::vector<std::vector<Exam>>)> done) {
  room_.post_one(actors::Ask{[queries = std::move(queries), done = std::move(done), level = level_](
                                 actors::Host& host, actors::Now) {
    level->store(host.room().level().value);
    done(room::look_up(host.room().state(), queries));
  }});
}

void RoomLookup::recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) {
  room_.post_one(actors::Ask{
      [keys = std::move(keys), done = std::move(done)](actors::Host& host, actors::Now) {
        done(room::recall(host.room().state(), keys));
      }});
}

void RoomLookup::catch_up(std::function<void(Errc)> done) {
  room_.post_one(actors::Ask{[done = std::move(done)](actors::Host& host, actors::Now now) {
    host.on_barrier(now, done);
  }});
}

}  // namespace vigie::site
