#include "actors/core/views/accounts_view.hpp"

#include <algorithm>
#include <vector>

#include "messages/replies/untrusted_json.hpp"
#include "messages/support/text.hpp"
#include "messages/types/node/mark_slot.hpp"
#include "messages/types/node/phrase_piece.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {
namespace {

/// FNV-1a. Most new directory versions change the roster only, and leave this as it was.
std::string people_keys_digest(const View& view) {
  std::uint64_t hash = 0xcbf29ce484222325;
  const auto add = [&](std::uint64_t value) { hash = (hash ^ value) * 0x100000001b3; };
  for (const Key& key : view.directory.keys) {
    if (!key.person) continue;
    for (const std::uint8_t byte : key.key) add(byte);
    for (const char c : view.person(key.person)) add(static_cast<unsigned char>(c));
    add(key.person.value);
    add(key.revoked ? 1 : 0);
  }
  return std::to_string(hash);
}

std::vector<replies::AccountKey> people_keys(const View& view) {
  std::vector<replies::AccountKey> rows;
  for (const Key& key : view.directory.keys) {
    if (!key.person) continue;
    rows.push_back({.public_ = support::to_hex(key.key),
                    .id = key.id,
                    .person = key.person,
                    .name = view.person(key.person),
                    .revoked = key.revoked,
                    .has_account = view.state.accounts().find(key.key) != nullptr});
  }
  return rows;
}

std::vector<std::string> board_keys(const View& view) {
  std::vector<std::string> keys;
  for (const Key& key : view.directory.keys) {
    const Person* person = view.directory.person(key.person);
    if (!person || !key.is_good(view.state.utc(view.now))) continue;
    if (roles_through(key, *person).contains(Role::board)) keys.push_back(support::to_hex(key.key));
  }
  return keys;
}

replies::AccountRecord account_record(const room::StoredAccount& stored) {
  return {support::to_hex(stored.key), stored.revision, support::to_hex(stored.blob)};
}

Result<replies::AccountChanges> with_phrases(replies::AccountChanges reply, const View& view,
                                             const Json& hex, const std::string& known) {
  PublicKey owner{};
  if (!hex.is_string() || !support::from_hex(hex.get<std::string>(), owner)) {
    return bad_value("phrases: an account's key, in hexadecimal");
  }
  std::vector<const room::StoredAccount*> pieces;
  LogIndex newest;
  for (const auto& [key, slot] : view.state.accounts().slots()) {
    if (PhrasePiece::owner_of(key) == PhrasePiece::owner_of(owner) && PhrasePiece::from(key)) {
      pieces.push_back(&slot.record);
      newest = std::max(newest, slot.record.revision);
    }
  }
  reply.keys_digest = std::to_string(newest.value) + '/' + std::to_string(pieces.size());
  if (reply.keys_digest == known) return reply;  // a page asks whenever it gets the focus
  for (const room::StoredAccount* piece : pieces) reply.accounts.push_back(account_record(*piece));
  return reply;
}

void add_changed_accounts(replies::AccountChanges& reply, const View& view, LogIndex after,
                          bool with_marks) {
  std::vector<const room::StoredAccount*> changed;
  for (const auto& [key, slot] : view.state.accounts().slots()) {
    if (slot.record.revision <= after || PhrasePiece::from(key)) continue;
    if (with_marks || !MarkSlot::from(key)) changed.push_back(&slot.record);
  }
  std::ranges::sort(changed, {}, &room::StoredAccount::revision);
  reply.more = changed.size() > accounts_per_reply;
  changed.resize(std::min(changed.size(), accounts_per_reply));
  for (const room::StoredAccount* account : changed) {
    reply.accounts.push_back(account_record(*account));
  }
}

}  // namespace

Result<replies::AccountChanges> accounts(const View& view, const std::string& argument) {
  const Json asked = replies::parse_untrusted(argument.empty() ? "{}" : argument);
  const auto is_number = [&](const char* key) {
    return !asked.contains(key) || asked[key].is_number_unsigned();
  };
  if (!asked.is_object() || !is_number("after") || !is_number("directory") ||
      (asked.contains("keys_digest") && !asked["keys_digest"].is_string())) {
    return bad_value("accounts: an object with the numbers after and directory, and keys_digest");
  }
  replies::AccountChanges reply;
  const std::string known = asked.value("keys_digest", "");
  if (asked.contains("phrases")) return with_phrases(reply, view, asked["phrases"], known);
  const bool is_current =
      !known.empty() && asked.value("directory", std::uint64_t{0}) == view.directory.version;
  const std::string digest = is_current ? known : people_keys_digest(view);
  reply.directory = view.directory.version;
  reply.second_factor = view.directory.rules.second_factor;
  reply.keys_digest = digest;
  if (digest != known) reply.keys = people_keys(view);
  if (asked.contains("marks")) reply.board_keys = board_keys(view);
  add_changed_accounts(reply, view, {asked.value("after", std::uint64_t{0})},
                       asked.contains("marks"));
  return reply;
}

}  // namespace vigie::views
