#include "actors/host/alone/local_record.hpp"

#include <set>

#include "actors/core/room/state/records.hpp"
#include "messages/types/protocol/batch.hpp"
#include "storage/journal/bytes.hpp"

namespace vigie::actors {
namespace {

/// Format 1 had no copy_time. Only a frozen room has format 3, which older releases must not open.
constexpr std::uint8_t local_record_format = 2, frozen_record_format = 3;

}  // namespace

std::vector<OrderKey> new_order_keys(const Command& command) {
  std::vector<OrderKey> keys;
  const auto* link = std::get_if<LinkOrder>(&command);
  if (link && !link->same) keys.push_back(link->key);
  if (!has_submit(command)) return keys;
  for (const Command& step : commands_in(command)) {
    const auto* submit = std::get_if<Submit>(&step);
    if (!submit) continue;
    for (const Request& request : submit->requests) {
      if (!has(request.flags, ExamFlag::canary)) keys.push_back(request.key);
    }
  }
  return keys;
}

void OrdersInDoubt::add(const Command& command) {
  for (const OrderKey& key : new_order_keys(command)) {
    ++revision_;
    if (hashes_.size() <= count_max) hashes_.insert(room::order_hash(key));
  }
}

void OrdersInDoubt::restore(const std::set<Bits128>& earlier) {
  hashes_.insert(earlier.begin(), earlier.end());
  knows_earlier_ = true;
}

void OrdersInDoubt::settle(std::uint64_t revision) {
  if (revision != revision_) return;
  hashes_.clear();
  knows_earlier_ = true;
}

bool OrdersInDoubt::contains(const OrderKey& key) const {
  return !is_complete() || hashes_.contains(room::order_hash(key));
}

OrdersInDoubt::List OrdersInDoubt::list() const { return is_complete() ? List(hashes_) : List(); }

std::string LocalRecord::bytes() const {
  using storage::put_little;
  std::string out;
  put_little(out, frozen_at ? frozen_record_format : local_record_format);
  put_little(out, room);
  put_little(out, static_cast<std::uint8_t>(is_returning));
  put_little(out, since.value);
  put_little(out, confirmed_by.value);
  put_little(out, shared_boot.value);
  put_little(out, copy_index.value);
  put_little(out, copy_time.value);
  if (frozen_at) put_little(out, frozen_at.value);
  put_little(out, static_cast<std::uint8_t>(doubts.has_value()));
  if (!doubts) return out;
  for (const Bits128& hash : *doubts) storage::put_bits(out, hash);
  return out;
}

std::optional<LocalRecord> LocalRecord::parse(std::string_view bytes) {
  storage::ByteReader in(bytes);
  const auto version = in.little<std::uint8_t>();
  if (version == 0 || version > frozen_record_format) return std::nullopt;
  LocalRecord record;
  record.room = in.little<std::uint64_t>();
  record.is_returning = in.little<std::uint8_t>() != 0;
  record.since.value = in.little<std::int64_t>();
  record.confirmed_by.value = in.little<std::uint32_t>();
  record.shared_boot.value = in.little<std::uint32_t>();
  record.copy_index.value = in.little<std::uint64_t>();
  if (version >= 2) record.copy_time.value = in.little<std::int64_t>();
  if (version == frozen_record_format) record.frozen_at.value = in.little<std::int64_t>();
  if (in.little<std::uint8_t>() != 0) {
    std::set<Bits128>& hashes = record.doubts.emplace();
    while (!in.at_end()) hashes.insert(in.bits());
  }
  if (!in.ok() || !in.at_end() || record.room == 0) return std::nullopt;
  return record;
}

}  // namespace vigie::actors
