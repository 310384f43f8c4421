#include "nodes/board/store/account_replica.hpp"

#include <algorithm>

#include "messages/support/text.hpp"
#include "messages/types/node/mark_slot.hpp"
#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

/// Two boards that write at once refuse each other a few times. More is a fault, which is retried
/// slowly so that it does not fill the log.
constexpr int quick_retries = 3;
constexpr Millis slow_retry{30'000};

PublicKey key_from_hex(const std::string& digits) {
  PublicKey key{};
  return support::from_hex(digits, key) ? key : PublicKey{};
}

std::optional<Account> account_in_blob(const PublicKey& key, const std::string& blob) {
  auto account = account_from(json_in(blob));
  return account && account->id() == key ? account : std::nullopt;
}

}  // namespace

void AccountReplica::restart() {
  marks_.restart();
  copies_.clear();
  unsent_.clear();
  cursor_ = {};
  directory_version_ = 0;
  keys_digest_.clear();
  is_synced_ = false;
}

std::string AccountReplica::query() const {
  Json argument = Json::object();
  argument["after"] = cursor_.value;
  argument["directory"] = directory_version_;
  argument["keys_digest"] = keys_digest_;
  argument["marks"] = true;
  return argument.dump();
}

Result<bool> AccountReplica::take_reply(const std::string& text, UtcTime now) {
  const auto reply = replies::parse<replies::AccountChanges>(text);
  // A reply without the key must not switch the second factor off.
  if (!reply || !reply->second_factor) return Error{Errc::malformed, "the node's reply"};
  requires_second_factor_ = *reply->second_factor;
  board_keys_.clear();
  if (reply->board_keys) {
    for (const std::string& key : *reply->board_keys) board_keys_.push_back(key_from_hex(key));
  }
  if (reply->keys) take_keys(*reply->keys, now);
  directory_version_ = reply->directory;
  keys_digest_ = reply->keys_digest;
  for (const replies::AccountRecord& row : reply->accounts) {
    const PublicKey key = key_from_hex(row.public_);
    cursor_ = row.revision;
    if (MarkSlot::from(key)) {
      marks_.merge(key, cursor_, support::from_hex(row.blob).value_or(""), now);
      continue;
    }
    Copy& copy = copies_[key];
    if (cursor_ < copy.revision) continue;
    copy = {cursor_, account_in_blob(key, support::from_hex(row.blob).value_or(""))};
    reconcile(key, now);
  }
  if (reply->more) return true;
  if (!std::exchange(is_synced_, true)) {
    for (const PublicKey& key : accounts_.keys()) reconcile(key, now);
  }
  return false;
}

void AccountReplica::take_keys(const std::vector<replies::AccountKey>& rows, UtcTime now) {
  keys_.clear();
  for (const replies::AccountKey& row : rows) {
    const PublicKey key = key_from_hex(row.public_);
    DirectoryKey& listed = keys_[key];
    listed.id = row.id;
    listed.person = row.person;
    listed.name = row.name;
    listed.is_revoked = row.revoked;
    // The room may have dropped a candidate that is confirmed now.
    if (!row.has_account) copies_.erase(key);
    reconcile(key, now);
  }
}

void AccountReplica::reconcile(const PublicKey& key, UtcTime now) {
  const KnownAccount* local = accounts_.find(key);
  const auto copy = copies_.find(key);
  const Account* replicated =
      copy != copies_.end() && copy->second.account ? &*copy->second.account : nullptr;
  if (!local && !replicated) return;
  KnownAccount known = local ? *local : KnownAccount{*replicated};
  if (replicated) known.account = merged(*replicated, known.account);
  // A key that is not listed keeps its state: this node may be behind the others.
  if (const auto listed = keys_.find(key); listed != keys_.end()) {
    if (known.state == KeyState::candidate) known.state = KeyState::confirmed;
    if (listed->second.is_revoked) known.state = KeyState::revoked;
    known.key_id = listed->second.id;
    known.person = listed->second.person;
    known.person_name = listed->second.name;
  }
  if (local || !known.has_lapsed(now)) accounts_.put(known, now);
  if (is_synced_ && must_send(key, now)) {
    unsent_.try_emplace(key);
  } else {
    unsent_.erase(key);
  }
}

bool AccountReplica::is_replicated(const PublicKey& key) const {
  const KnownAccount* local = accounts_.find(key);
  const auto copy = copies_.find(key);
  return local && copy != copies_.end() && copy->second.account == local->account;
}

bool AccountReplica::must_send(const PublicKey& key, UtcTime now) const {
  const KnownAccount* local = accounts_.find(key);
  if (!local || local->state == KeyState::revoked || local->has_lapsed(now)) return false;
  if (local->state == KeyState::candidate && local->enrolled_from.empty()) return false;
  const auto copy = copies_.find(key);
  return copy == copies_.end() || (copy->second.account && !is_replicated(key));
}

std::optional<StoreAccount> AccountReplica::next_command(const std::set<PublicKey>& urgent,
                                                         UtcTime now) const {
  const PublicKey* chosen = nullptr;
  for (const auto& [key, unsent] : unsent_) {
    if (chosen && !urgent.contains(key)) continue;
    const bool is_paused = unsent.refusals > quick_retries && unsent.refused_at <= now &&
                           now - unsent.refused_at < slow_retry;
    if (!is_paused && must_send(key, now)) chosen = &key;
  }
  if (!chosen) return std::nullopt;
  const auto copy = copies_.find(*chosen);
  return StoreAccount{*chosen, copy == copies_.end() ? LogIndex{} : copy->second.revision,
                      account_json(accounts_.find(*chosen)->account)
                          .dump(-1, ' ', false, Json::error_handler_t::replace)};
}

void AccountReplica::take_answer(const StoreAccount& command, Errc code, LogIndex index,
                                 UtcTime now) {
  if (MarkSlot::from(command.key)) return marks_.take_answer(command, code, index, now);
  const auto copy = copies_.find(command.key);
  const LogIndex known = copy == copies_.end() ? LogIndex{} : copy->second.revision;
  if (code == Errc::ok) {
    if (known < index) copies_[command.key] = {index, account_in_blob(command.key, command.blob)};
    unsent_.erase(command.key);
  } else {
    // The room has a newer record, which the next query brings, or has dropped this one.
    if (code == Errc::stale && known == command.revision) copies_.erase(command.key);
    Unsent& unsent = unsent_[command.key];
    unsent = {std::min(unsent.refusals, quick_retries) + 1, now};
  }
  reconcile(command.key, now);
}

}  // namespace vigie::board
