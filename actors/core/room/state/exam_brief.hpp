// The few facts by which lists select and rank the exams of the room. In a long queue the exams are
// blocks, and a loop over State::exams() decodes each of them on the dispatch thread. A query
// therefore loops over State::briefs(), and reads only the exams that it shows.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::room {

struct ExamBrief {
  ExamId id;
  FedTime received_at;
  FedTime ready_at;
  FedTime deadline;
  EstablishmentId hospital;
  std::uint32_t order_hash = 0;       ///< order_number_hash(): other numbers may have the same
  std::uint32_t birth_hash = 0;       ///< likewise, of birth_date_part()
  ExamState state = ExamState::none;  ///< shown_state()
  Urgency urgency = Urgency::p2;
  Modality modality = Modality::unknown;
  bool is_open : 1 = false;
  bool awaits_report : 1 = false;  ///< it is open, or its report was withdrawn
  bool has_task : 1 = false;
  bool is_pinned : 1 = false;
  bool is_cancel_asked : 1 = false;
  bool is_canary : 1 = false;
  bool has_had_reader : 1 = false;  ///< it was offered, reserved or reported on at some time
  bool has_reminder : 1 = false;    ///< in its present state
  bool is_undelivered : 1 = false;  ///< a delivery is pending or has failed
  bool has_pending_result : 1 = false;
  bool has_delivery : 1 = false;
  bool has_patient_key : 1 = false;
  bool has_parent : 1 = false;
  bool has_message : 1 = false;
  bool has_unacked_change : 1 = false;
  /// It has notes, or may wait for more than the next step of its state. Otherwise the brief is
  /// enough to tell what a queued or finished exam waits for.
  bool has_follow_up : 1 = false;
  bool has_assignment : 1 =
      false;  ///< any of epoch, reader, reader_session and reading_site is set
  bool operator==(const ExamBrief&) const = default;
};

/// For replies. An exam whose report a local room has sent as preliminary is not shown as
/// delivered: its hospital still waits for the final version.
ExamState shown_state(const Exam& exam);
ExamBrief brief_of(const Exam& exam);
std::uint32_t order_number_hash(std::string_view number);

/// Stored in blocks of consecutive ids, so that a pass over 20,000 reads little more than an array.
class ExamBriefs {
 public:
  /// Adds the brief, or replaces the one with its id.
  void put(const ExamBrief& brief);
  void erase(ExamId id);

  /// In id order.
  template <class Visit>
  void each(const Visit& visit) const {
    for (const auto& [number, block] : blocks_) {
      for (const ExamBrief& brief : block) visit(brief);
    }
  }

 private:
  std::map<std::uint64_t, std::vector<ExamBrief>> blocks_;
};

}  // namespace vigie::room
