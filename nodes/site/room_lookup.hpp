// The MLLP listener's lookups of open exams, carried out on the room actor's thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "actors/host/actor/room_actor.hpp"
#include "messages/types/node/exam_lookup.hpp"

namespace vigie::site {

class RoomLookup final : public ExamLookup {
 public:
  explicit RoomLookup(actors::RoomHandle& room) : room_(room) {}
  /// @param done Called on the room's thread.
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override;
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override;
  void catch_up(std::function<void(Errc)> done) override;
  Level level() const override { return {level_->load()}; }

 private:
  actors::RoomHandle& room_;
  std::shared_ptr<std::atomic<std::uint16_t>> level_ =
      std::make_shared<std::atomic<std::uint16_t>>(std::uint16_t{1});
};

}  // namespace vigie::site
