#include "nodes/board/store/accounts.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <system_error>
#include <utility>

#include "messages/types/base/limits.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace fs = std::filesystem;
namespace {

std::string account_file_text(const KnownAccount& known) {
  Json json = account_json(known.account);
  json["confirmed"] = known.state != KeyState::candidate;
  json["refused"] = known.state == KeyState::refused;
  json["revoked"] = known.state == KeyState::revoked;
  json["enrolled_from"] = known.enrolled_from;
  json["person"] = known.person.value;
  json["key"] = known.key_id.value;
  json["person_name"] = known.person_name;
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

/// A file of the first release has only a name, the encrypted key and `confirmed`.
std::optional<KnownAccount> read_account_file(const fs::path& path) try {
  const Json json = Json::parse(files::read(path).value_or(""));
  auto account = account_from(json);
  if (!account) return std::nullopt;
  KnownAccount known{std::move(*account)};
  known.state = json.value("revoked", false)     ? KeyState::revoked
                : json.value("refused", false)   ? KeyState::refused
                : json.value("confirmed", false) ? KeyState::confirmed
                                                 : KeyState::candidate;
  known.enrolled_from = json.value("enrolled_from", "unknown");
  known.person.value = json.value("person", known.person.value);
  known.key_id.value = json.value("key", known.key_id.value);
  known.person_name = json.value("person_name", "");
  struct stat status{};
  if (!json.contains("created") && ::stat(path.c_str(), &status) == 0) {
    known.account.created = {std::int64_t{status.st_mtime} * 1000};
  }
  return known;
} catch (const Json::exception&) {
  return std::nullopt;
}

bool is_older_account(const KnownAccount* a, const KnownAccount* b) {
  return a->account.created < b->account.created;
}

}  // namespace

bool KnownAccount::has_lapsed(UtcTime now) const {
  return state == KeyState::candidate &&
         now - account.created > 24_h * limits::account_candidate_days;
}

bool KnownAccount::is_owner_of(std::string_view name) const {
  return person_name.empty() ||
         canonical_name(person_name).find(canonical_name(name)) != std::string::npos;
}

Result<Accounts> Accounts::open(const fs::path& folder) {
  for (const char* part : {"", "people", "drafts"}) {
    if (const auto made = files::make_private_folder(folder / part); !made) return made.error();
  }
  Accounts accounts(folder / "people");
  std::error_code error;
  for (fs::directory_iterator at(accounts.folder_, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() != ".json") continue;
    if (const auto known = read_account_file(at->path())) {
      accounts.store(*known).file = at->path();
    } else {
      telemetry::log_error("account_unreadable", {{"file", at->path().string()}});
    }
  }
  if (error) return Error{Errc::io_error, accounts.folder_.string() + ": " + error.message()};
  return accounts;
}

const KnownAccount* Accounts::find(const PublicKey& key) const {
  const auto at = entries_.find(key);
  return at == entries_.end() ? nullptr : &at->second.known;
}

std::vector<KnownAccount> Accounts::named(std::string_view name, UtcTime now) const {
  const std::string wanted = canonical_name(name);
  std::vector<KnownAccount> found;
  for (const auto& [key, entry] : entries_) {
    const bool matches =
        entry.typed_name == wanted || (!wanted.empty() && entry.directory_name == wanted);
    if (matches && !entry.known.has_lapsed(now)) found.push_back(entry.known);
  }
  std::ranges::sort(found, [](const KnownAccount& a, const KnownAccount& b) {
    return a.state != b.state ? a.state < b.state : is_older_account(&b, &a);
  });
  return found;
}

std::vector<PublicKey> Accounts::keys() const {
  std::vector<PublicKey> all;
  for (const auto& [key, entry] : entries_) all.push_back(key);
  return all;
}

Accounts::Entry& Accounts::store(const KnownAccount& known) {
  Entry& entry = entries_[known.account.id()];
  entry.known = known;
  entry.typed_name = canonical_name(known.account.name);
  entry.directory_name = canonical_name(known.person_name);
  return entry;
}

void Accounts::put(const KnownAccount& known, UtcTime now) {
  const PublicKey key = known.account.id();
  const KnownAccount* before = find(key);
  if (before && *before == known) return;
  if (!before && known.state == KeyState::candidate) prune_candidates(now);
  Entry& entry = store(known);
  // An existing file keeps its path, so that no copy under an old password remains.
  if (entry.file.empty()) entry.file = folder_ / (hash_name(link::to_z85(key)) + ".json");
  if (known.state != KeyState::candidate) entry.known.enrolled_from.clear();
  changed_.insert(key);
}

void Accounts::remove(PublicKey key) {
  removed_.push_back(entries_.at(key).file);
  entries_.erase(key);
  changed_.erase(key);
}

void Accounts::prune_candidates(UtcTime now) {
  std::vector<PublicKey> unwanted;
  std::vector<const KnownAccount*> foreign;
  for (const auto& [key, entry] : entries_) {
    if (entry.known.has_lapsed(now)) {
      unwanted.push_back(key);
    } else if (entry.known.state == KeyState::candidate && entry.known.enrolled_from.empty()) {
      foreign.push_back(&entry.known);
    }
  }
  if (foreign.size() >= limits::account_candidates_count) {
    unwanted.push_back((*std::ranges::min_element(foreign, is_older_account))->account.id());
  }
  for (const PublicKey& key : unwanted) remove(key);
}

bool Accounts::admit_candidate(const std::string& address, UtcTime now) {
  std::map<std::string, std::vector<const KnownAccount*>> by_address;
  std::size_t count = 0;
  for (const auto& [key, entry] : entries_) {
    const KnownAccount& known = entry.known;
    if (known.state != KeyState::candidate || known.enrolled_from.empty()) continue;
    if (known.has_lapsed(now)) continue;
    by_address[known.enrolled_from].push_back(&known);
    ++count;
  }
  if (count < own_candidates_max) return true;
  const auto* most = &by_address[address];
  for (const auto& [from, candidates] : by_address) {
    if (candidates.size() > most->size()) most = &candidates;
  }
  if (most == &by_address[address]) return false;
  remove((*std::ranges::min_element(*most, is_older_account))->account.id());
  return true;
}

Accounts::Writes Accounts::take_writes() {
  Writes writes;
  for (const fs::path& file : std::exchange(removed_, {})) writes.files[file] = std::nullopt;
  for (const PublicKey& key : std::exchange(changed_, {})) {
    const Entry& entry = entries_.at(key);
    writes.files[entry.file] = account_file_text(entry.known);
    writes.keys.push_back(key);
  }
  return writes;
}

void Accounts::retry(const Writes& writes) {
  for (const PublicKey& key : writes.keys) {
    if (entries_.contains(key)) changed_.insert(key);
  }
}

Result<void> Accounts::Writes::run() const {
  Result<void> outcome;
  for (const auto& [path, text] : files) {
    std::error_code ignored;
    if (!text && !fs::exists(path, ignored)) continue;
    const Result<void> done = text ? files::replace(path, *text) : files::remove(path);
    if (outcome && !done) outcome = done;
  }
  return outcome;
}

}  // namespace vigie::board
