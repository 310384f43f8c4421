// What a read-back needs of the exams that one person opened last. It lets a reader review a
// report while no node answers; the signature then waits in the client until one does.
#pragma once

#include <algorithm>
#include <deque>
#include <string>
#include <string_view>

#include "messages/replies/exam.hpp"
#include "messages/workflow/reading_summary.hpp"
#include "messages/workflow/report_review.hpp"

namespace vigie::board {

class RecentExams {
 public:
  struct Entry {
    std::string exam;
    presentation::ReportFile file;
    bool has_image_change = false;
  };

  /// @return Null if its patient payload is withheld. Valid until the next call.
  const Entry* remember(const replies::ExamDetail& detail) {
    if (detail.withheld || detail.extras.lacks("sealed")) return nullptr;
    Entry entry{detail.exam, presentation::report_file(detail),
                presentation::has_image_change(detail)};
    std::erase_if(entries_, [&](const Entry& old) { return old.exam == entry.exam; });
    if (entries_.size() == count_max) entries_.pop_front();
    return &entries_.emplace_back(std::move(entry));
  }

  const Entry* find(std::string_view exam) const {
    const auto at = std::find_if(entries_.begin(), entries_.end(),
                                 [&](const Entry& entry) { return entry.exam == exam; });
    return at == entries_.end() ? nullptr : &*at;
  }

 private:
  static constexpr std::size_t count_max = 32;
  std::deque<Entry> entries_;
};

}  // namespace vigie::board
