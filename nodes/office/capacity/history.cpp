#include "nodes/office/capacity/history.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>
#include "messages/replies/workload.hpp"

namespace vigie::capacity {
namespace {

/// Reads the integers of a reply, and remembers whether any was missing or out of range.
class ReplyReader {
 public:
  using Row = std::array<std::int64_t, 8>;

  bool is_valid() const { return is_valid_; }

  std::int64_t number(std::optional<std::int64_t> value) {
    constexpr std::int64_t seconds_max = 253'402'300'800;  // the year 10000
    return require(value && *value >= -1 && *value < seconds_max) ? *value : 0;
  }

  /// A later release may add columns.
  std::vector<Row> rows(const std::optional<replies::IntegerRows>& sent, std::size_t columns) {
    std::vector<Row> found;
    if (!require(sent.has_value())) return found;
    for (const replies::IntegerRow& row : *sent) {
      if (!require(row.size() >= columns)) break;
      found.emplace_back();
      for (std::size_t i = 0; i < columns; ++i) found.back()[i] = number(row[i]);
    }
    return found;
  }

  template <class Enum>
  Enum enumerator(std::int64_t value, Enum last) {
    return require(value >= 0 && value <= static_cast<std::int64_t>(last))
               ? static_cast<Enum>(value)
               : last;
  }

  MeasuredExam exam(const Row& row) {
    return {UtcTime{} + 1_s * row[0],
            {static_cast<std::uint32_t>(row[1])},
            enumerator(row[2], Modality::other),
            enumerator(row[3], Urgency::p3),
            std::max(1_s * row[4], 0_ms)};
  }

 private:
  bool require(bool holds) { return is_valid_ = is_valid_ && holds; }

  bool is_valid_ = true;
};

std::optional<Millis> seconds_if_known(std::int64_t seconds) {
  return seconds < 0 ? std::nullopt : std::optional(1_s * seconds);
}

void drop_unreadable(std::vector<MeasuredExam>& exams) {
  std::erase_if(exams, [](const MeasuredExam& exam) {
    return exam.modality == Modality::unknown || exam.modality == Modality::us;
  });
}

Error malformed_reply() { return {Errc::malformed, "the node's reply about the workload"}; }

}  // namespace

std::string history_argument(int weeks) { return nlohmann::json{{"days", 7 * weeks}}.dump(); }
std::string present_argument() { return history_argument(0); }

Result<History> parse_history(std::string_view json) {
  const auto sent = replies::parse<replies::WorkloadHistory>(std::string(json));
  if (!sent) return malformed_reply();
  ReplyReader reply;
  History history;
  history.from = UtcTime{} + 1_s * reply.number(sent->from);
  history.now = UtcTime{} + 1_s * reply.number(sent->now);
  history.is_complete = sent->complete;
  for (const auto& row : reply.rows(sent->exams, 7)) {
    MeasuredExam& exam = history.exams.emplace_back(reply.exam(row));
    exam.reading = seconds_if_known(row[5]);
    exam.turnaround = seconds_if_known(row[6]);
  }
  for (const auto& row : reply.rows(sent->mix, 4)) {
    history.mix.push_back(
        {reply.enumerator(row[0], Modality::other), reply.enumerator(row[1], Region::whole_body),
         reply.enumerator(row[2], AgeClass::infant), static_cast<std::uint32_t>(row[3])});
  }
  for (const auto& row : reply.rows(sent->readers, 3)) {
    history.readers.push_back({UtcTime{} + 1_s * row[0],
                               {static_cast<std::uint16_t>(row[1])},
                               static_cast<std::uint32_t>(row[2])});
  }
  if (!reply.is_valid() || history.now - history.from > 24_h * 100) return malformed_reply();
  drop_unreadable(history.exams);
  return history;
}

Result<Present> parse_present(std::string_view json) {
  const auto sent = replies::parse<replies::PresentWorkload>(std::string(json));
  if (!sent) return malformed_reply();
  ReplyReader reply;
  Present present;
  present.now = UtcTime{} + 1_s * reply.number(sent->now);
  present.waiting_count = static_cast<std::size_t>(reply.number(sent->waiting_count));
  for (const auto& row : reply.rows(sent->waiting, 5)) present.waiting.push_back(reply.exam(row));
  for (const auto& row : reply.rows(sent->readers, 8)) {
    present.readers.push_back({{static_cast<std::uint16_t>(row[0])},
                               {static_cast<std::uint32_t>(row[1])},
                               {static_cast<std::uint16_t>(row[2])},
                               {static_cast<std::uint16_t>(row[3])},
                               UtcTime{} + 1_s * row[4],
                               seconds_if_known(row[7]),
                               reply.enumerator(row[5], Modality::other),
                               reply.enumerator(row[6], Urgency::p3)});
  }
  if (!reply.is_valid()) return malformed_reply();
  drop_unreadable(present.waiting);
  return present;
}

}  // namespace vigie::capacity
