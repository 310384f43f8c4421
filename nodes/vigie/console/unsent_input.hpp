// What a user has typed and no centre has yet. A report exists only here until the room commits it
// or a centre stores it, so the console warns before it quits and prints such a text when it exits.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::cli {

class UnsentInput {
 public:
  struct Item {
    std::string subject;  ///< A report's exam, or a command's description.
    BootTime since;
    std::string text = {};   ///< Of a report.
    std::string phone = {};  ///< Of the hospital that waits for it.
    bool was_reminded = false;
  };

  void add_text(ReportId report, Item item) { texts_[report] = std::move(item); }
  void remove_text(ReportId report) { texts_.erase(report); }
  const std::map<ReportId, Item>& texts() const { return texts_; }

  /// A lost session refuses its reports first, and reports the loss later in the same poll. So
  /// refused texts are remembered for one poll, and count as unsent again if a loss follows.
  void on_refusal(ReportId report, Item item) { refused_[report] = std::move(item); }
  void on_session_lost() { texts_.merge(refused_); }
  void on_poll() { refused_.clear(); }

  /// @return The key for remove_command(); never 0.
  std::uint64_t add_command(Item item);
  void remove_command(std::uint64_t key) { commands_.erase(key); }

  /// One line for each item that has waited for a few seconds, once.
  std::vector<std::string> take_reminders(BootTime now);
  /// What would be lost by quitting now; empty if nothing would.
  std::string quit_warning() const;

 private:
  std::map<ReportId, Item> texts_, refused_;
  std::map<std::uint64_t, Item> commands_;
  std::uint64_t last_key_ = 0;
};

}  // namespace vigie::cli
