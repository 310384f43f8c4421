// While a centre works alone, the PACS gateway reports every study to the local room. A study whose
// exam waits for images in the shared copy has no exam there. The node then copies that exam, as it
// does for an HL7 "images complete", and the local room links the study to the copy.
#pragma once

#include <set>
#include <vector>

#include "actors/core/room/state.hpp"

namespace vigie::actors {

class ArrivedStudies {
 public:
  /// The shared exams to copy now. An exam whose copy is refused is not returned again.
  /// @param applied The local room's index. Nothing is searched until it changes.
  std::vector<ExamId> take_exams(const room::State& shared, const room::State& local,
                                 LogIndex applied);

 private:
  LogIndex searched_;
  std::set<ExamId> uncopied_;  ///< what the last search found
};

}  // namespace vigie::actors
