// The MLLP listener's lookups of exams: open ones on the room actor's thread, closed ones on the
// query thread.
#pragma once

#include <functional>
#include <vector>

#include "actors/host/actor/room_actor.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "nodes/hospital/archive_reader.hpp"

namespace vigie::site {

class RoomLookup final : public ExamLookup, public hospital::ArchiveReader {
 public:
  explicit RoomLookup(actors::RoomHandle& room) : room_(room) {}
  /// @param done Called on the room's thread.
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    room_.post_one(actors::FindExams{actors::to_shared_room, std::move(queries), std::move(done)});
  }
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override {
    room_.post_one(actors::FindMemos{actors::to_shared_room, std::move(keys), std::move(done)});
  }
  void catch_up(std::function<void(Errc)> done) override {
    room_.post_one(actors::CatchUp{actors::to_shared_room, std::move(done)});
  }
  void read_closed(std::vector<ExamId> exams,
                   std::function<void(std::vector<Exam>)> done) override {
    auto reply = [done = std::move(done)](room::ClosedExams closed) {
      std::vector<Exam> found;
      for (auto& one : closed.found) found.push_back(std::move(one.exam));
      done(std::move(found));
    };
    room_.post_one(actors::FindClosedExams{std::move(exams), {}, std::move(reply)});
  }
  void find_closed(hospital::FormerPatients patients,
                   std::function<void(room::ClosedExams)> done) override {
    room_.post_one(actors::FindClosedExams{{},
                                           std::move(patients.keys),
                                           std::move(done),
                                           patients.hospital,
                                           std::move(patients.other_numbers)});
  }

 private:
  actors::RoomHandle& room_;
};

}  // namespace vigie::site
