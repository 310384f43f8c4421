// What replaces an archive record after its erasure: the record's hash, which keeps the archive's
// rolling hash valid, and a trace that the exam took place. A blank names no patient.
//
// A blank is stored, fetched and backed up like any record, as other bytes under the same key. It
// starts with the exam id 0, which no exam has (ops/docs/format-journal.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/core/room/state/forgotten.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::room {

struct ExamTrace {
  Bits128 hash;  ///< of the record that the blank replaces
  EstablishmentId hospital;
  std::string order_number;
  PersonId signer;  ///< 0: no report was signed
  FedTime received_at, signed_at;
  FedTime ended_at;  ///< of the last event; the retention period starts here
  bool operator==(const ExamTrace&) const = default;
};

bool is_blank(std::string_view record);
/// The trace of a whole record or of a blank. Nothing: the bytes are neither.
std::optional<ExamTrace> trace_of(std::string_view record);
/// The blank of a record; the same bytes on every node. Of a blank: that blank.
std::string blank_of(std::string_view record);
/// What a record or its blank contributes to the archive's rolling hash.
Bits128 record_hash(std::string_view record);

/// True if `forgotten` covers this record or blank.
bool is_covered(const Forgotten& forgotten, LogIndex index, ExamId exam, std::string_view record);
/// True for a blank that `forgotten` does not cover: an exam is missing, which is damage.
bool is_stray_blank(const Forgotten& forgotten, LogIndex index, ExamId exam,
                    std::string_view record);

}  // namespace vigie::room
