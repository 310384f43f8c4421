#include "nodes/office/capacity/history.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

namespace vigie::capacity {
namespace {

/// Reads the integers of a reply, and remembers whether any was missing or out of range.
class ReplyReader {
 public:
  using Row = std::array<std::int64_t, 8>;

  explicit ReplyReader(std::string_view text)
      : json_(nlohmann::ordered_json::parse(text, nullptr, false)) {}

  bool is_valid() const { return is_valid_; }
  bool flag(const char* key) const { return json_.contains(key) && json_[key] == true; }
  std::int64_t number(const char* key) { return integer(json_.contains(key) ? json_[key] : json_); }

  /// A later release may add columns.
  std::vector<Row> rows(const char* key, std::size_t columns) {
    std::vector<Row> found;
    if (!require(json_.contains(key) && json_[key].is_array())) return found;
    for (const auto& row : json_[key]) {
      if (!require(row.is_array() && row.size() >= columns)) break;
      found.emplace_back();
      for (std::size_t i = 0; i < columns; ++i) found.back()[i] = integer(row[i]);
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
  std::int64_t integer(const nlohmann::ordered_json& value) {
    constexpr std::int64_t seconds_max = 253'402'300'800;  // the year 10000
    const std::int64_t found = require(value.is_number_integer()) ? value.get<std::int64_t>() : 0;
    return require(found >= -1 && found < seconds_max) ? found : 0;
  }

  nlohmann::ordered_json json_;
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

std::string history_argument(int weeks) { return "{\"days\":" + std::to_string(7 * weeks) + '}'; }
std::string present_argument() { return history_argument(0); }

Result<History> parse_history(std::string_view json) {
  ReplyReader reply(json);
  History history;
  history.from = UtcTime{} + 1_s * reply.number("from");
  history.now = UtcTime{} + 1_s * reply.number("now");
  history.is_complete = reply.flag("complete");
  for (const auto& row : reply.rows("exams", 7)) {
    MeasuredExam& exam = history.exams.emplace_back(reply.exam(row));
    exam.reading = seconds_if_known(row[5]);
    exam.turnaround = seconds_if_known(row[6]);
  }
  for (const auto& row : reply.rows("mix", 4)) {
    history.mix.push_back(
        {reply.enumerator(row[0], Modality::other), reply.enumerator(row[1], Region::whole_body),
         reply.enumerator(row[2], AgeClass::infant), static_cast<std::uint32_t>(row[3])});
  }
  for (const auto& row : reply.rows("readers", 3)) {
    history.readers.push_back({UtcTime{} + 1_s * row[0],
                               {static_cast<std::uint16_t>(row[1])},
                               static_cast<std::uint32_t>(row[2])});
  }
  if (!reply.is_valid() || history.now - history.from > 24_h * 100) return malformed_reply();
  drop_unreadable(history.exams);
  return history;
}

Result<Present> parse_present(std::string_view json) {
  ReplyReader reply(json);
  Present present;
  present.now = UtcTime{} + 1_s * reply.number("now");
  present.waiting_count = static_cast<std::size_t>(reply.number("waiting_count"));
  for (const auto& row : reply.rows("waiting", 5)) present.waiting.push_back(reply.exam(row));
  for (const auto& row : reply.rows("readers", 8)) {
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
