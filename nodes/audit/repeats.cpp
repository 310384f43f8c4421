#include "nodes/audit/repeats.hpp"

#include <functional>
#include <utility>

namespace vigie::audit {
namespace {

constexpr std::uint32_t day_seconds = 86'400;

std::uint64_t mixed(std::uint64_t hash, std::uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15;
  return hash ^ (hash >> 32);
}

}  // namespace

Repeats::Read Repeats::read_of(const Accessor& who, const Access& access) const {
  std::uint64_t hash = mixed(who.key.value, static_cast<std::uint64_t>(who.role) << 32);
  hash = mixed(hash, static_cast<std::uint64_t>(access.outcome));
  hash = mixed(hash, logins_[who.person.value % logins_.size()]);
  hash = mixed(hash, access.is_worklist ? 1 : 0);
  for (const std::string_view text : {std::string_view(who.post), access.what, access.outcome_text,
                                      access.reason, access.terms, access.detail}) {
    hash = mixed(hash, text.empty() ? 0 : std::hash<std::string_view>{}(text));
  }
  return {who.person, hash, access.is_worklist ? worklist_pause : pause};
}

bool Repeats::is_repeat(UtcTime now, const Read& read, const AuditedExam& exam) {
  const auto second = static_cast<std::uint32_t>(now.value / 1000);
  const std::uint64_t fingerprint = mixed(read.fingerprint, exam.hospital.value);
  auto& bucket =
      buckets_[mixed(mixed(fingerprint, exam.exam.value), read.person.value) >> (64 - bucket_bits)];
  Slot* oldest = bucket.data();
  for (Slot& slot : bucket) {
    const std::uint32_t age = second - slot.second;  // very large after the clock was set back
    if (slot.fingerprint == fingerprint && slot.exam == exam.exam && slot.person == read.person) {
      const bool is_same_day =
          std::exchange(slot.second, second) / day_seconds == second / day_seconds;
      return is_same_day && age < read.pause.value / 1000;
    }
    if (age > second - oldest->second) oldest = &slot;
  }
  *oldest = {exam.exam, fingerprint, read.person, second};
  return false;
}

}  // namespace vigie::audit
