// What the waiting room wants from a PACS, and what it has recorded, for one hospital.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "messages/types/ids.hpp"
#include "messages/types/study.hpp"

namespace vigie::imaging {

struct WantedExam {
  ExamId id;
  bool is_open = true;      ///< it has no report yet
  bool is_hurried = false;  ///< a p0, or the hospital has reported it as done
  std::vector<std::string> accessions;
  std::vector<std::string> studies;  ///< named by its order, or linked
  std::vector<std::string> linked;
  std::vector<std::string> priors;
};

struct Record {
  StudyState state = StudyState::none;  ///< none: the room has no record
  std::uint32_t images = 0;
  bool is_finished = false;  ///< its exam is closed, or a regulator has dismissed it
};

struct Worklist {
  /// False until the directory lists the hospital with `images_from_pacs`. Nothing is reported.
  bool is_enabled = false;
  std::vector<WantedExam> exams;
  std::map<std::string, Record> records;  ///< by study UID
};

}  // namespace vigie::imaging
