#include "actors/core/search/row.hpp"

#include <algorithm>
#include <cstring>

#include "actors/core/search/words.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t sort_text_bytes_max = 120;  // its length is stored in one byte

template <class... Values>
void append_values(std::string& bytes, const Values&... values) {
  (bytes.append(reinterpret_cast<const char*>(&values), sizeof values), ...);
}

template <class... Values>
bool take_values(std::string_view& bytes, Values&... values) {
  if (bytes.size() < (sizeof values + ...)) return false;
  ((std::memcpy(&values, bytes.data(), sizeof values), bytes.remove_prefix(sizeof values)), ...);
  return true;
}

void append_text(std::string& bytes, std::string_view text) {
  text = text.substr(0, sort_text_bytes_max);
  bytes += static_cast<char>(text.size());
  bytes += text;
}

bool take_text(std::string_view& bytes, std::string_view& text) {
  std::uint8_t size = 0;
  if (!take_values(bytes, size) || bytes.size() < size) return false;
  text = {bytes.data(), size};
  bytes.remove_prefix(size);
  return true;
}

/// By the family name that screens show first, then by the given name.
std::string patient_sort_text(const Patient& who) {
  const std::string family = sort_text(who.usual_name.empty() ? who.birth_name : who.usual_name);
  const std::string given = sort_text(who.given);
  return family.empty() ? given : family + '\1' + given;
}

/// The text of "code^text^scheme", or else its code.
std::string_view procedure_label(std::string_view procedure) {
  const std::size_t caret = procedure.find('^');
  if (caret == std::string_view::npos) return procedure;
  const std::string_view rest = procedure.substr(caret + 1), text = rest.substr(0, rest.find('^'));
  return text.empty() ? procedure.substr(0, caret) : text;
}

}  // namespace

std::optional<Millis> turnaround_of(const Exam& exam) {
  if (!exam.signed_at || !exam.first_image_at) return std::nullopt;
  return std::max(exam.signed_at - exam.first_image_at, Millis{});
}

Row row_of(const room::ExamBrief& brief) {
  Row row;
  row.exam = brief.id;
  row.received_at = brief.received_at;
  row.hospital = brief.hospital;
  row.state = brief.state;
  row.urgency = brief.urgency;
  row.modality = brief.modality;
  return row;
}

std::string encode_row(const Entry& entry) {
  const Exam& exam = entry.exam;
  const Request& request = exam.request;
  const auto turnaround = turnaround_of(exam);
  const auto first_of = [](const std::vector<std::string>& numbers) {
    return numbers.empty() ? std::string() : sort_text(numbers.front());
  };
  std::string bytes;
  bytes.reserve(sizeof(RowFacts) + sort_text_bytes_max);
  append_values(bytes, exam.id.value, exam.received_at.value, entry.archived_at.value,
                turnaround ? turnaround->value : RowFacts::unsigned_exam,
                request.establishment.value, exam.reader.value, exam.state, exam.urgency,
                request.modality);
  append_text(bytes, patient_sort_text(entry.patient));
  append_text(bytes, entry.patient.birth_date);
  append_text(bytes, first_of(entry.patient.numbers));
  append_text(bytes, first_of(request.accessions));
  append_text(bytes, sort_text(procedure_label(request.procedure)));
  return bytes;
}

bool decode_row(std::string_view bytes, Row& row) {
  return take_values(bytes, row.exam.value, row.received_at.value, row.archived_at.value,
                     row.turnaround_ms, row.hospital.value, row.reader.value, row.state,
                     row.urgency, row.modality) &&
         take_text(bytes, row.patient) && take_text(bytes, row.birth_date) &&
         take_text(bytes, row.patient_number) && take_text(bytes, row.accession) &&
         take_text(bytes, row.procedure) && bytes.empty();
}

}  // namespace vigie::search
