#include "nodes/board/store/accounts.hpp"

#include <chrono>
#include <system_error>

#include "nodes/board/store/files.hpp"

namespace vigie::board {
namespace fs = std::filesystem;
namespace {

constexpr std::chrono::hours unconfirmed_lasts{7 * 24};  // then the name is free again

}  // namespace

Result<Accounts> Accounts::open(const fs::path& folder) {
  for (const char* part : {"", "people", "drafts"}) {
    if (const auto made = make_folder(folder / part); !made) return made.error();
  }
  return Accounts(folder);
}

std::string Accounts::plain(std::string_view name) {
  std::string out;
  for (const char c : name) {
    const bool is_blank = c == ' ' || c == '\t';
    if (is_blank && (out.empty() || out.back() == ' ')) continue;
    out += c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  }
  while (!out.empty() && out.back() == ' ') out.pop_back();
  return out;
}

std::optional<Account> Accounts::find(std::string_view name) const {
  const fs::path path = folder_ / "people" / (hash_name(plain(name)) + ".json");
  const auto text = read_whole(path);
  const Json row = text ? Json::parse(*text, nullptr, false) : Json();
  if (!row.is_object()) return std::nullopt;
  std::error_code error;
  const auto age = fs::file_time_type::clock::now() - fs::last_write_time(path, error);
  if (!row.value("confirmed", false) && !error && age > unconfirmed_lasts) return std::nullopt;
  Account account;
  account.name = row.value("name", "");
  account.is_confirmed = row.value("confirmed", false);
  SealedKey& key = account.key;
  const auto known = link::from_z85(row.value("public", ""));
  if (!known) return std::nullopt;
  key.public_key = *known;
  key.salt = from_hex(row.value("salt", ""));
  key.nonce = from_hex(row.value("nonce", ""));
  key.secret = from_hex(row.value("secret", ""));
  key.operations = row.value("argon2id_operations", std::uint64_t{0});
  key.memory = row.value("argon2id_bytes", std::uint64_t{0});
  return account;
}

Result<void> Accounts::keep(const Account& account) const {
  const SealedKey& key = account.key;
  const Json row = {{"name", account.name},
                    {"confirmed", account.is_confirmed},
                    {"public", link::to_z85(key.public_key)},
                    {"salt", to_hex(key.salt)},
                    {"nonce", to_hex(key.nonce)},
                    {"secret", to_hex(key.secret)},
                    {"argon2id_operations", key.operations},
                    {"argon2id_bytes", key.memory}};
  return write_whole(folder_ / "people" / (hash_name(plain(account.name)) + ".json"),
                     row.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
}

}  // namespace vigie::board
