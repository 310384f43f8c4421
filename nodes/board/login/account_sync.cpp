#include "nodes/board/login/account_sync.hpp"

#include <set>
#include <utility>
#include <vector>

#include "messages/support/text.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

constexpr Millis refresh_timeout{1'000}, replication_timeout{5'000};
constexpr Millis first_connection_timeout{10'000};  ///< before its absence is logged

constexpr SyncState sync_replicated{"replicated", "accounts work at every centre's board",
                                    "les comptes fonctionnent sur le tableau de chaque centre"};
constexpr SyncState sync_no_key{
    "no_key",
    "accounts exist on this board only, and logins are not in the audit trail: board.toml has no "
    "key_file",
    "les comptes n'existent que sur ce tableau et les connexions ne sont pas tracées : board.toml "
    "n'a pas de key_file"};
constexpr SyncState sync_key_refused{
    "key_refused",
    "accounts are not shared with the other centres: the board's key_file must be a valid key of a "
    "person with the role board",
    "les comptes ne sont pas partagés avec les autres centres : key_file doit être une clé valide "
    "d'une personne ayant le rôle board"};
constexpr SyncState sync_no_node{
    "no_node",
    "accounts are not shared with the other centres at present: no node answers, or the board's "
    "key_file is not confirmed",
    "les comptes ne sont pas partagés avec les autres centres pour le moment : aucun nœud ne "
    "répond, ou la clé du tableau n'est pas confirmée"};

}  // namespace

AccountSync::AccountSync(Accounts& accounts, Loop& loop, Worker& disk, UserConnection* connection,
                         const std::filesystem::path& marks_folder)
    : accounts_(accounts),
      loop_(loop),
      disk_(disk),
      connection_(connection),
      mark_files_(marks_folder, disk) {
  for (const auto& [name, blob] : mark_files_.records()) {
    if (PublicKey slot{}; support::from_hex(name, slot)) marks().merge(slot, {}, blob, utc_now());
  }
  if (!connection_) return;
  connection_->on_key_refused = [this] { is_refused_ = true; };
  connection_->connect(first_connection_timeout, [this](const Result<PersonId>&) { query(); });
}

const SyncState& AccountSync::state() const {
  if (!connection_) return sync_no_key;
  if (is_refused_) return sync_key_refused;
  return is_up() && replica_.is_synced() ? sync_replicated : sync_no_node;
}

void AccountSync::sweep() {
  // Users' connections move to the majority if they can, and their marks must come from there too.
  if (is_up() && !is_refused_ && !has_leader()) connection_->open_session(Role::board);
  query();
  if (accounts_.has_writes()) write_files(0);
  save_marks();
  log_state();
}

void AccountSync::log_state() {
  const SyncState& now = state();
  const bool is_starting = client::boot_now() - started_ < first_connection_timeout;
  if (&now == logged_ || (&now == &sync_no_node && !logged_ && is_starting)) return;
  logged_ = &now;
  if (&now == &sync_replicated) return telemetry::log_info("accounts_replicated", {});
  telemetry::log_warning("accounts_not_replicated", {{"why", now.name}, {"what", now.english}});
}

// From the waiting room.

void AccountSync::refresh(std::function<void()> then) {
  if (!is_up()) return then();
  const std::uint64_t number = next_number_++;
  refreshing_[number] = {queries_ + 1, std::move(then),
                         loop_.after(refresh_timeout, [this, number] { end_refresh(number); })};
  query();
}

void AccountSync::end_refresh(std::uint64_t number) {
  if (const auto ended = refreshing_.extract(number)) ended.mapped().then();
}

/// Another node, or one that has restarted, may have been restored from a backup.
bool AccountSync::has_node_changed() {
  const Welcome& welcome = connection_->client()->welcome();
  const std::string node = welcome.site_name + ' ' + vigie::to_hex(welcome.instance) + ' ' +
                           std::to_string(welcome.boot.value);
  if (std::exchange(node_, node) == node) return false;
  replica_.restart();
  return true;
}

void AccountSync::query() {
  if (!is_up() || std::exchange(is_querying_, true)) return;
  has_node_changed();
  ++queries_;
  connection_->ask(QueryKind::accounts, replica_.query(),
                   [this](const QueryReply& reply) { take_reply(reply); });
}

void AccountSync::take_reply(const QueryReply& reply) {
  is_querying_ = false;
  if (has_node_changed()) return query();
  if (!client::is_temporary(reply.code)) is_refused_ = reply.code != Errc::ok;
  if (reply.code == Errc::ok) {
    const Result<bool> has_more = replica_.take_reply(reply.json, utc_now());
    if (!has_more) telemetry::log_error("accounts_unreadable", {{"what", has_more.error().what}});
    if (has_more && *has_more) return query();
    if (has_more) queries_read_ = queries_;
    on_change();
    if (accounts_.has_writes() && !has_disk_failed_) write_files(0);
    send_next();
    settle();
  }
  std::vector<std::uint64_t> served;
  for (const auto& [number, refreshing] : refreshing_) {
    if (refreshing.query <= queries_) served.push_back(number);
  }
  for (const std::uint64_t number : served) end_refresh(number);
  if (!refreshing_.empty()) query();
}

// To the disk and the waiting room.

void AccountSync::save(const KnownAccount& known, std::function<void(const Saved&)> then) {
  const PublicKey key = known.account.id();
  accounts_.put(known, utc_now());
  replica_.reconcile(key, utc_now());
  const std::uint64_t number = next_number_++;
  if (then) saving_[number] = {key, std::move(then), std::nullopt, nullptr};
  if (saving_.contains(number) && has_leader()) {
    saving_[number].timer = loop_.after(replication_timeout, [this, number] {
      saving_.at(number).timer.reset();
      settle();
    });
  }
  write_files(number);
  send_next();
}

void AccountSync::save_marks() {
  for (const auto& [slot, blob] : marks().take_writes())
    mark_files_.put(support::to_hex(slot), blob);
  mark_files_.flush();
  send_next();
}

bool AccountSync::is_saving_marks() {
  return mark_files_.is_writing() || (has_leader() && next_marks(MarkKind::login));
}

std::optional<StoreAccount> AccountSync::next_marks(MarkKind kind) {
  return is_synced() ? marks().next_command(kind, utc_now()) : std::nullopt;
}

bool AccountSync::accept(const AcceptInvitation& command, const std::function<void(Errc)>& then) {
  if (!has_leader()) return false;
  connection_->send(Role::board, command, [this, then](const Answer& answer) {
    loop_.post([then, code = answer.code] { then(code); });
  });
  return true;
}

void AccountSync::write_files(std::uint64_t saving) {
  const auto writes = std::make_shared<const Accounts::Writes>(accounts_.take_writes());
  disk_.ask<Result<void>>([writes] { return writes->run(); },
                          [this, writes, saving](Result<void> written) {
                            if (!written) accounts_.retry(*writes);
                            if (!written && !has_disk_failed_) {
                              telemetry::log_error("accounts_not_written",
                                                   {{"what", written.error().what}});
                            }
                            has_disk_failed_ = !written;
                            if (const auto at = saving_.find(saving); at != saving_.end())
                              at->second.on_disk = written;
                            settle();
                          });
}

void AccountSync::send_next() {
  if (is_sending_ || is_refused_ || !is_up()) return;
  std::set<PublicKey> urgent;
  for (const auto& [number, saving] : saving_) urgent.insert(saving.key);
  auto command = next_marks(MarkKind::login);
  if (!command) command = replica_.next_command(urgent, utc_now());
  if (!command) command = next_marks(MarkKind::seen);
  if (!command) return;
  is_sending_ = true;
  connection_->send(Role::board, *command, [this, command](const Answer& answer) {
    // Posted: a session that has just been lost cannot send.
    loop_.post([this, command, code = answer.code, index = answer.index] {
      is_sending_ = false;
      replica_.take_answer(*command, code, index, utc_now());
      if (code != Errc::ok && code != Errc::stale) {
        telemetry::log_warning("account_not_stored", {{"why", code}});
      }
      settle();
      code == Errc::ok ? send_next() : query();
    });
  });
}

void AccountSync::settle() {
  std::vector<std::uint64_t> done;
  for (const auto& [number, saving] : saving_) {
    if (saving.on_disk && (!saving.timer || replica_.is_replicated(saving.key))) {
      done.push_back(number);
    }
  }
  for (const std::uint64_t number : done) {
    const auto ended = saving_.extract(number);
    if (!ended) continue;
    const Saving& saving = ended.mapped();
    saving.then({*saving.on_disk, replica_.is_replicated(saving.key)});
  }
}

}  // namespace vigie::board
