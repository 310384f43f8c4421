// What a search filters and sorts by. A search may read the row of every exam, so a row is small
// and owns nothing; the entry is read only for the exams of the page.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/core/room/state/exam_brief.hpp"
#include "actors/core/search/entry.hpp"

namespace vigie::search {

struct RowFacts {
  static constexpr std::int64_t unsigned_exam = -1;

  ExamId exam;
  FedTime received_at;
  LogIndex archived_at;  ///< 0: the exam is in the room
  std::int64_t turnaround_ms = unsigned_exam;
  EstablishmentId hospital;
  PersonId reader;
  ExamState state = ExamState::none;
  Urgency urgency = Urgency::p2;
  Modality modality = Modality::unknown;

  Position position() const { return {received_at, exam}; }
};

/// The texts are folded for sorting, and point into the row's bytes.
struct Row : RowFacts {
  std::string_view patient = {}, birth_date = {}, patient_number = {};
  std::string_view accession = {}, procedure = {};
};

/// From the first image to the signature, as in the statistics. Nothing: it is not signed.
std::optional<Millis> turnaround_of(const Exam& exam);

/// Without the reader, the turnaround and the texts.
Row row_of(const room::ExamBrief& brief);

/// In this machine's byte order: the index never leaves its node.
std::string encode_row(const Entry& entry);
/// False: the bytes are damaged.
bool decode_row(std::string_view bytes, Row& row);

}  // namespace vigie::search
