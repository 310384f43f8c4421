#include "actors/core/delivery/message_ids.hpp"

#include <sodium.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/ledger.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::delivery {
namespace {

// An id that names its exam is 'V', the exam's id and 30 bits of the hash, in base 32.
constexpr std::string_view id_digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t id_size = 20, exam_digits = 13;

std::string in_base32(std::uint64_t value, std::size_t digits) {
  std::string out(digits, '0');
  for (; digits > 0; value /= 32) out[--digits] = id_digits[value % 32];
  return out;
}

/// Exam numbers restart in a new federation, but arrival times do not repeat.
std::string job_id(const DeliveryJob& job, FedTime resent) {
  const Exam& exam = job.record;
  const bool is_preliminary = job.version == preliminary_version;
  const Delivery row = row_of(job);
  const Report* report = row.is_notice() ? nullptr : report_to_send(job);
  const FedTime written = report ? report->at : row.is_notice() ? row.issued_at : exam.state_since;
  std::string what = "received@" + std::to_string(exam.received_at.value);
  what += " written@" + std::to_string(written.value);
  if (row.is_notice()) what += " entry " + std::to_string(row.issued.value);
  if (resent && !row.is_notice()) what += " resent@" + std::to_string(resent.value);
  if (row.id_count > 0) what += " id " + std::to_string(row.id_count);
  if (report && is_provisional(exam)) what += " preliminary";
  if (report && is_preliminary) what += " entry " + std::to_string(report->index.value);
  std::string hash = message_id(job.exam_number, job.version, job.feed, what);
  if (!job.has_exam_in_id) return hash;
  return 'V' + in_base32(exam.id.value, exam_digits) +
         in_base32(std::stoull(hash.substr(0, 8), nullptr, 16), id_size - exam_digits - 1);
}

/// The last resend before the delivery began, and later ones, which were for other recipients.
std::vector<FedTime> possible_resends(const Exam& exam, const Delivery& delivery) {
  std::vector<FedTime> times{FedTime{}};
  for (const Note& note : exam.notes) {
    if (note.event != static_cast<std::uint8_t>(EventKind::resend_asked)) continue;
    if (note.at <= (delivery.issued ? delivery.issued_at : delivery.since)) times.clear();
    times.push_back(note.at);
  }
  return times;
}

}  // namespace

std::string message_id(std::string_view exam_number, ReportVersion version,
                       std::string_view recipient, std::string_view what) {
  std::string named(what);
  named.append("\n").append(exam_number).append("\n").append(std::to_string(version.value));
  named.append("\n").append(recipient);
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(named.data()),
                     named.size(), nullptr, 0);
  return support::upper_case(support::to_hex(hash).substr(0, 20));
}

std::string message_id(const DeliveryJob& job) { return job_id(job, resend_asked_at(job.record)); }

ExamId exam_in_message_id(std::string_view id) {
  const bool is_ours = id.size() == id_size && id.front() == 'V' &&
                       id.find_first_not_of(id_digits) == std::string_view::npos;
  if (!is_ours) return {};
  ExamId exam;
  for (const char digit : id.substr(1, exam_digits))
    exam.value = exam.value * 32 + id_digits.find(digit);
  return exam;
}

const Delivery* delivery_sent_as(std::string_view id, const Exam& exam,
                                 const Directory& directory) {
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  DeliveryJob job;
  job.record = exam;
  job.exam_number = exam_number(directory, exam.id);
  job.has_exam_in_id = true;
  for (const Delivery& delivery : exam.deliveries) {
    if (!hospital) break;
    job.recipient = delivery.recipient;
    job.version = delivery.version;
    job.feed = feed_of(delivery, *hospital);
    for (const FedTime resent : possible_resends(exam, delivery)) {
      if (job_id(job, resent) == id) return &delivery;
    }
  }
  return nullptr;
}

}  // namespace vigie::delivery
