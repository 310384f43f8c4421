// A private waiting room in this node's memory for the orders of feeds in trial. It applies the
// real rules, so the hospital gets the same answers as in service. It has no readers, regulators or
// log: it alerts no one, changes no metric, and is lost at a restart.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/room.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "messages/types/node/intake.hpp"

namespace vigie::hospital {

/// On the door's loop, but for lines().
class TrialRoom : public Intake, public ExamLookup {
 public:
  explicit TrialRoom(SiteId self) : self_(self) {}

  /// Begins anew under it.
  void set_directory(const Directory& directory);
  /// The same, but for the letters of this centre: no exam of the federation has these numbers.
  const std::shared_ptr<const Directory>& directory() const { return directory_; }

  void propose(Command command, std::function<void(const Answer&)> done) override;
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override;
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override;
  void catch_up(std::function<void(Errc)> done) override { done(Errc::ok); }

  /// Notes for support, in the log too, what became of the message `id` (MSH-10).
  /// @param at As the hospital's clocks show it.
  void note(std::string_view feed, std::string_view at, std::string_view id,
            const hl7::Answer& answer);
  /// The last messages, a line each, the oldest first. Any thread.
  std::string lines() const;

 private:
  void begin();
  Answer apply(Command command);
  std::string describe_exam(const std::string& number) const;

  SiteId self_;
  std::shared_ptr<const Directory> directory_ = std::make_shared<Directory>();
  room::Room room_;
  mutable std::mutex mutex_;  ///< of lines_
  std::deque<std::string> lines_;
};

}  // namespace vigie::hospital
