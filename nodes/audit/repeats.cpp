#include "nodes/audit/repeats.hpp"

#include <functional>

namespace vigie::audit {
namespace {

std::uint64_t mixed(std::uint64_t hash, std::uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15;
  return hash ^ (hash >> 32);
}

}  // namespace

std::uint64_t Repeats::fingerprint(const Accessor& who, const Access& access) {
  std::uint64_t hash = mixed(who.key.value, static_cast<std::uint64_t>(who.role) << 32);
  hash = mixed(hash, static_cast<std::uint64_t>(access.outcome));
  for (const std::string_view text : {std::string_view(who.post), access.what, access.outcome_text,
                                      access.reason, access.terms, access.detail}) {
    hash = mixed(hash, text.empty() ? 0 : std::hash<std::string_view>{}(text));
  }
  return hash;
}

bool Repeats::is_repeat(UtcTime now, PersonId person, ExamId exam, std::uint64_t fingerprint) {
  const auto second = static_cast<std::uint32_t>(now.value / 1000);
  auto& bucket =
      buckets_[mixed(mixed(fingerprint, exam.value), person.value) >> (64 - bucket_bits)];
  Slot* oldest = bucket.data();
  for (Slot& slot : bucket) {
    const std::uint32_t age = second - slot.second;  // very large after the clock was set back
    const bool is_same =
        slot.exam == exam && slot.person == person && slot.fingerprint == fingerprint;
    if (is_same && age < window.value / 1000) return true;
    if (age > second - oldest->second) oldest = &slot;
  }
  *oldest = {exam, fingerprint, person, second};
  return false;
}

}  // namespace vigie::audit
