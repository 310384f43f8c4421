// The MLLP listener's lookups of exams: open ones on the room actor's thread, closed ones on the
// query thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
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
            std::function<void(std::vector<std::vector<Exam>>)> done) override;
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override;
  void catch_up(std::function<void(Errc)> done) override;
  void read_closed(std::vector<ExamId> exams, std::function<void(std::vector<Exam>)> done) override;
  Level level() const override { return {level_->load()}; }

 private:
  actors::RoomHandle& room_;
  std::shared_ptr<std::atomic<std::uint16_t>> level_ =
      std::make_shared<std::atomic<std::uint16_t>>(std::uint16_t{1});
};

}  // namespace vigie::site
