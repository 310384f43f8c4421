#include "actors/core/room/state/blank.hpp"

#include <algorithm>

#include "actors/core/room/state/canonical.hpp"

namespace vigie::room {

template <class F, Is<ExamTrace> T>
void fields(F&& f, T& x) {
  f(x.hash, x.hospital, x.order_number, x.signer, x.received_at, x.signed_at, x.ended_at);
}

namespace {

constexpr std::string_view blank_prefix{"\0\0\0\0\0\0\0\0blank 1\n", 16};

}  // namespace

bool is_blank(std::string_view record) { return record.starts_with(blank_prefix); }

std::optional<ExamTrace> trace_of(std::string_view record) {
  ExamTrace trace;
  if (is_blank(record)) {
    if (!from_canonical(record.substr(blank_prefix.size()), trace)) return std::nullopt;
    return trace;
  }
  Exam exam;
  if (!from_canonical(record, exam)) return std::nullopt;
  trace.hash = hash_of(record);
  trace.hospital = exam.request.establishment;
  trace.order_number = exam.request.key.number;
  if (exam.signed_at) trace.signer = exam.reader;
  trace.received_at = exam.received_at;
  trace.signed_at = exam.signed_at;
  trace.ended_at = exam.state_since;
  for (const TimelineItem& item : exam.timeline) trace.ended_at = std::max(trace.ended_at, item.at);
  return trace;
}

std::string blank_of(std::string_view record) {
  ExamTrace trace = trace_of(record).value_or(ExamTrace{});
  trace.hash = record_hash(record);
  return std::string{blank_prefix} + canonical_bytes(trace);
}

Bits128 record_hash(std::string_view record) {
  const auto trace = is_blank(record) ? trace_of(record) : std::nullopt;
  return trace ? trace->hash : hash_of(record);
}

bool is_covered(const Forgotten& forgotten, LogIndex index, ExamId exam, std::string_view record) {
  if (forgotten.covers(index, exam, {})) return true;
  if (forgotten.hospitals.empty()) return false;
  const auto trace = trace_of(record);
  return trace && forgotten.covers(index, exam, trace->hospital);
}

bool is_stray_blank(const Forgotten& forgotten, LogIndex index, ExamId exam,
                    std::string_view record) {
  return is_blank(record) && !is_covered(forgotten, index, exam, record);
}

}  // namespace vigie::room
