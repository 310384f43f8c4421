// The way from the MLLP listener and the local delivery actor to the local room of whichever
// opening is current. Everything is carried out on the room actor's thread.
#pragma once

#include <atomic>

#include "actors/host/actor/room_actor.hpp"
#include "messages/types/node/local_room_port.hpp"

namespace vigie::site {

class LocalAccess final : public LocalRoomPort {
 public:
  explicit LocalAccess(actors::RoomHandle& room) : room_(room) {}

  void set_state(LocalState state) { state_ = state; }

  Phase phase() const override;
  void propose(Command command, std::function<void(const Answer&)> done) override;
  void take_over(ExamId shared, std::function<void(const Answer&)> done) override;
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override;
  void catch_up(std::function<void(Errc)> done) override;
  Level level() const override;
  void outdated_copies(std::function<void(std::vector<Exam>)> done) override;
  void confirm_copy(ExamId copy, std::function<void(const Answer&)> done) override;
  void stored_reports(std::function<void(std::vector<FileReport>)> done) override;

 private:
  actors::RoomHandle& room_;
  std::atomic<LocalState> state_{LocalState::closed};
};

}  // namespace vigie::site
