// The queries that a board sends to its node while one duty screen, one exam list and one
// federation view are open, on a night when events never stop. The intervals are those of
// nodes/board/pages: duty/data.ts, search/exam_list.tsx and federation/.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "tests/bench/load.hpp"

namespace vigie::bench {

class Screens {
 public:
  /// Connects to `node`, and asks until end().
  static Result<std::unique_ptr<Screens>> open(const Federation& federation, int node);
  ~Screens() { end(); }
  void end();

  // After end().
  std::uint64_t refused() const { return refused_; }
  Samples& latencies() { return latencies_; }

 private:
  struct Poll {
    QueryKind kind;
    std::string argument;
    Millis every;
    BootTime next_at = {};
  };

  Screens() = default;
  void run();
  void ask(QueryKind kind, const std::string& argument);
  void ask_about_waiting_exam();

  std::unique_ptr<client::Client> client_;
  std::vector<std::string> waiting_;  ///< exams' ids, from the view
  std::uint64_t refused_ = 0;
  Samples latencies_;
  std::atomic<bool> is_over_{false};
  std::thread thread_;
};

}  // namespace vigie::bench
