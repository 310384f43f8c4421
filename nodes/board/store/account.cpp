#include "nodes/board/store/account.hpp"

#include <algorithm>
#include <iterator>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

// Another board writes these values. The limits keep them from exhausting or overflowing this one.
constexpr std::int64_t argon2_operations_max = 16, argon2_bytes_max = 256 * 1024 * 1024;
constexpr std::int64_t account_number_max = std::int64_t{1} << 53;
constexpr std::size_t account_text_bytes = 256;

std::int64_t account_number(const Json& json, const char* key) {
  const auto at = json.find(key);
  if (at == json.end() || !at->is_number_integer()) return 0;
  return std::clamp(at->get<std::int64_t>(), std::int64_t{0}, account_number_max);
}

std::string account_text(const Json& json, const char* key) {
  return string_member(json, key).substr(0, account_text_bytes);
}

bool is_title(std::string_view word) {
  constexpr std::string_view titles[] = {"DR",         "DRE", "DOCTEUR", "DOCTEURE", "PR",
                                         "PROFESSEUR", "MME", "MADAME",  "MONSIEUR"};
  return std::ranges::find(titles, word) != std::end(titles);
}

}  // namespace

bool is_account_name(std::string_view name) {
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == 0x7f; };
  return !name.empty() && name.size() <= account_name_bytes &&
         std::ranges::none_of(name, is_control);
}

std::string canonical_name(std::string_view name) {
  std::string words = hl7::capitals(name);
  const std::size_t first = words.find(' ');
  if (first != std::string::npos && is_title(std::string_view(words).substr(0, first))) {
    words.erase(0, first);
  }
  if (words.empty()) words = name;  // written in another alphabet
  std::erase(words, ' ');
  return words;
}

Json account_json(const Account& account) {
  const SealedKey& key = account.key;
  Json json = Json::object();
  json["name"] = account.name;
  json["public"] = link::to_z85(key.public_key);
  json["salt"] = support::to_hex(key.salt);
  json["nonce"] = support::to_hex(key.nonce);
  json["secret"] = support::to_hex(key.secret);
  json["argon2id_operations"] = key.operations;
  json["argon2id_bytes"] = key.memory;
  json["created"] = account.created.value;
  json["password_edition"] = account.editions.password.number;
  json["password_at"] = account.editions.password.at.value;
  json["totp"] = support::to_hex(account.totp);
  json["totp_edition"] = account.editions.totp.number;
  json["totp_at"] = account.editions.totp.at.value;
  json["used_step"] = account.used.step;
  json["used_claim"] = account.used.claim;
  json["uses_provider"] = account.uses_provider;
  return json;
}

std::optional<Account> account_from(const Json& json) {
  if (!json.is_object()) return std::nullopt;
  const auto public_key = link::from_z85(account_text(json, "public"));
  const std::int64_t operations = account_number(json, "argon2id_operations");
  const std::int64_t bytes = account_number(json, "argon2id_bytes");
  Account account;
  account.name = account_text(json, "name");
  if (!public_key || !is_account_name(account.name) || operations > argon2_operations_max ||
      bytes > argon2_bytes_max) {
    return std::nullopt;
  }
  account.key = {*public_key,
                 support::from_hex(account_text(json, "salt")).value_or(""),
                 support::from_hex(account_text(json, "nonce")).value_or(""),
                 support::from_hex(account_text(json, "secret")).value_or(""),
                 static_cast<std::uint64_t>(operations),
                 static_cast<std::uint64_t>(bytes)};
  account.created = {account_number(json, "created")};
  account.totp = support::from_hex(account_text(json, "totp")).value_or("");
  account.editions = {
      {account_number(json, "password_edition"), {account_number(json, "password_at")}},
      {account_number(json, "totp_edition"), {account_number(json, "totp_at")}}};
  account.used = {account_number(json, "used_step"), account_text(json, "used_claim")};
  account.uses_provider = json.contains("uses_provider") && json["uses_provider"] == true;
  return account;
}

Account merged(const Account& replicated, const Account& local) {
  Account account = replicated;
  if (local.editions.password > replicated.editions.password) {
    account.key = local.key;
    account.editions.password = local.editions.password;
  }
  if (local.editions.totp > replicated.editions.totp) {
    account.totp = local.totp;
    account.editions.totp = local.editions.totp;
  }
  if (local.used.step > replicated.used.step) account.used = local.used;
  account.uses_provider = replicated.uses_provider || local.uses_provider;
  return account;
}

}  // namespace vigie::board
