#include "nodes/board/store/marks.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "messages/types/node/mark_slot.hpp"

namespace vigie::board {
namespace {

using MarkTimes = std::map<Mark, UtcTime>;
constexpr Mark login_slots = 8, seen_slots = MarkSlot::count - login_slots;

PublicKey slot_of(const PublicKey& user, MarkKind kind, Mark mark) {
  const Mark number =
      kind == MarkKind::login ? mark % login_slots : login_slots + mark % seen_slots;
  return MarkSlot{PhrasePiece::owner_of(user), static_cast<std::uint8_t>(number)}.key();
}

MarkKind kind_of_slot(const PublicKey& slot) {
  return MarkSlot::from(slot)->number < login_slots ? MarkKind::login : MarkKind::seen;
}

auto oldest_mark(const MarkTimes& marks) {
  return std::ranges::min_element(marks, {}, &MarkTimes::value_type::second);
}

void insert_mark(MarkTimes& marks, Mark mark, UtcTime at) {
  marks[mark] = std::max(marks[mark], at);
  if (marks.size() > Marks::slot_capacity) marks.erase(oldest_mark(marks));
}

std::size_t erase_expired(MarkTimes& marks, const PublicKey& slot, UtcTime now) {
  const bool is_login = kind_of_slot(slot) == MarkKind::login;
  const UtcTime limit = now - (is_login ? Marks::login_lifetime : Marks::seen_lifetime);
  return std::erase_if(marks, [limit](const auto& entry) { return entry.second < limit; });
}

/// Each mark and its timestamp, as two big-endian numbers of 8 bytes.
std::string encode_marks(const MarkTimes& marks) {
  std::string blob;
  for (const auto& [mark, at] : marks) {
    for (const std::uint64_t number : {mark, static_cast<std::uint64_t>(at.value)}) {
      for (int shift = 56; shift >= 0; shift -= 8) blob += static_cast<char>(number >> shift);
    }
  }
  return blob;
}

MarkTimes decode_marks(std::string_view blob) {
  const auto number = [blob](std::size_t at) {
    std::uint64_t value = 0;
    for (const char byte : blob.substr(at, 8)) value = value << 8 | static_cast<std::uint8_t>(byte);
    return value;
  };
  MarkTimes marks;
  for (std::size_t at = 0; at + 16 <= blob.size(); at += 16) {
    marks[number(at)] = {static_cast<std::int64_t>(number(at + 8))};
  }
  return marks;
}

}  // namespace

std::optional<Mark> parse_mark(std::string_view digits) {
  Mark mark = 0;
  const char* end = digits.data() + digits.size();
  const bool is_whole = std::from_chars(digits.data(), end, mark, 16).ptr == end;
  return digits.size() == 16 && is_whole ? std::optional(mark) : std::nullopt;
}

const MarkTimes& Marks::marks_in(const PublicKey& slot) const {
  static const MarkTimes none;
  const auto at = slots_.find(slot);
  return at == slots_.end() ? none : at->second.marks;
}

void Marks::add(const PublicKey& user, MarkKind kind, Mark mark, UtcTime at) {
  if (find(user, kind, mark) >= at) return;
  const PublicKey slot = slot_of(user, kind, mark);
  insert_mark(slots_[slot].marks, mark, at);
  unsent_.insert(slot);
  unwritten_.insert(slot);
}

UtcTime Marks::find(const PublicKey& user, MarkKind kind, Mark mark) const {
  const MarkTimes& marks = marks_in(slot_of(user, kind, mark));
  return marks.contains(mark) ? marks.at(mark) : UtcTime{};
}

/// A displaced mark is never newer than one that stays, so its slot is full until it has expired.
UtcTime Marks::lost_until(const PublicKey& user, Mark mark) const {
  const MarkTimes& marks = marks_in(slot_of(user, MarkKind::login, mark));
  return marks.size() < slot_capacity ? UtcTime{} : oldest_mark(marks)->second;
}

std::vector<Mark> Marks::seen(const PublicKey& user) const {
  std::vector<Mark> all;
  for (Mark slot = 0; slot < seen_slots; ++slot) {
    for (const auto& [mark, at] : marks_in(slot_of(user, MarkKind::seen, slot)))
      all.push_back(mark);
  }
  return all;
}

void Marks::expire(UtcTime now) {
  for (auto& [key, slot] : slots_) {
    if (erase_expired(slot.marks, key, now) == 0 || !slot.marks.empty()) continue;
    unsent_.erase(key);
    unwritten_.insert(key);
  }
}

void Marks::merge(const PublicKey& key, LogIndex revision, std::string_view blob, UtcTime now) {
  if (!MarkSlot::from(key) || revision < slots_[key].revision) return;
  Slot& slot = slots_[key];
  slot.revision = revision;
  MarkTimes theirs = decode_marks(blob);
  erase_expired(theirs, key, now);
  const MarkTimes before = slot.marks;
  for (const auto& [mark, at] : theirs) insert_mark(slot.marks, mark, at);
  erase_expired(slot.marks, key, now);
  // Other boards' login marks go to disk too, because the next node may be behind.
  const bool is_news = revision && kind_of_slot(key) == MarkKind::login && slot.marks != before;
  if (is_news || (slot.marks.empty() && (!revision || !before.empty()))) unwritten_.insert(key);
  unsent_.erase(key);
  if (revision ? slot.marks != theirs : !slot.marks.empty()) unsent_.insert(key);
}

void Marks::restart() {
  for (auto& [key, slot] : slots_) {
    slot.revision = {};
    if (!slot.marks.empty()) unsent_.insert(key);
  }
}

/// Boards that write at once refuse each other a few times. More is a fault, and is retried slowly.
std::optional<StoreAccount> Marks::next_command(MarkKind kind, UtcTime now) const {
  const bool is_paused = refusals_ > 8 && refused_at_ <= now && now - refused_at_ < 5_s;
  const auto key = std::ranges::find(unsent_, kind, kind_of_slot);
  if (is_paused || key == unsent_.end()) return std::nullopt;
  return StoreAccount{*key, slots_.at(*key).revision, encode_marks(marks_in(*key))};
}

void Marks::take_answer(const StoreAccount& command, Errc code, LogIndex index, UtcTime now) {
  if (code == Errc::ok) {
    refusals_ = 0;
    merge(command.key, index, command.blob, now);
  } else if (code == Errc::wrong_state) {  // the user's key is revoked
    unsent_.erase(command.key);
  } else {
    ++refusals_;
    refused_at_ = now;
  }
}

std::map<PublicKey, std::string> Marks::take_writes() {
  std::map<PublicKey, std::string> blobs;
  for (const PublicKey& key : std::exchange(unwritten_, {}))
    blobs[key] = encode_marks(marks_in(key));
  return blobs;
}

}  // namespace vigie::board
