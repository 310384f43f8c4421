#include "nodes/board/store/account.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

// Another board writes these values. The limits keep them from exhausting or overflowing this one.
constexpr std::int64_t argon2_operations_max = 16, argon2_bytes_max = 256 * 1024 * 1024;
constexpr std::int64_t account_number_max = std::int64_t{1} << 53;
constexpr std::size_t account_text_bytes = 256;
constexpr std::size_t recovery_codes_count = 10, recovery_digits = 16;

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
  return std::ranges::contains(titles, word);
}

RecoveryCodes recovery_codes_from(const Json& json) {
  RecoveryCodes codes{
      {account_number(json, "recovery_edition"), {account_number(json, "recovery_at")}},
      {},
      account_text(json, "recovery_claim")};
  const std::string hashes = account_text(json, "recovery");
  for (std::size_t at = 0; at + recovery_digits <= hashes.size(); at += recovery_digits) {
    codes.unused.insert(hashes.substr(at, recovery_digits));
  }
  return codes;
}

RecoveryCodes merged_codes(RecoveryCodes codes, const RecoveryCodes& local) {
  if (codes.edition != local.edition) return local.edition > codes.edition ? local : codes;
  const auto is_used_here = [&](const std::string& hash) { return !local.unused.contains(hash); };
  if (std::erase_if(codes.unused, is_used_here) > 0) codes.claim = local.claim;
  return codes;
}

}  // namespace

Millis WrongCodes::lock_left(UtcTime now) const {
  if (count < count_to_lock) return {};
  const Millis lasts =
      std::min(5_min * (1 << std::min<std::int64_t>(count - count_to_lock, 9)), 24_h);
  // A board whose clock was far ahead must not lock the account until that date.
  return last - now > lasts ? 0_ms : std::max(last + lasts - now, 0_ms);
}

void reset_second_factor(Account& account, UtcTime now) {
  account.totp.clear();
  account.uses_provider = false;
  account.editions.totp = account.editions.totp.next(now);
  account.recovery = {account.recovery.edition.next(now)};
  account.wrong_codes.clear();
}

std::vector<std::string> renew_recovery_codes(Account& account, UtcTime now) {
  account.recovery = {account.recovery.edition.next(now)};
  std::vector<std::string> codes(recovery_codes_count);
  for (std::string& code : codes) {
    code = generate_token(2) + '-' + generate_token(2) + '-' + generate_token(2) + '-' +
           generate_token(2);
    account.recovery.unused.insert(recovery_code_hash(account, code));
  }
  return codes;
}

// A fast hash is enough: the code is of no use without the password, which opens the key itself.
std::string recovery_code_hash(const Account& account, std::string_view typed) {
  std::string digits = hl7::capitals(typed);
  std::erase(digits, ' ');
  if (digits.size() != recovery_digits) return {};
  return hash_name(link::to_z85(account.id()) + digits).substr(0, recovery_digits);
}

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
  const EncryptedKey& key = account.key;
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
  const RecoveryCodes& codes = account.recovery;
  json["recovery"] = std::accumulate(codes.unused.begin(), codes.unused.end(), std::string());
  json["recovery_edition"] = codes.edition.number;
  json["recovery_at"] = codes.edition.at.value;
  json["recovery_claim"] = codes.claim;
  json["wrong_round"] = account.wrong_codes.round;
  json["wrong_count"] = account.wrong_codes.count;
  json["wrong_at"] = account.wrong_codes.last.value;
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
  account.recovery = recovery_codes_from(json);
  account.wrong_codes = {account_number(json, "wrong_round"),
                         account_number(json, "wrong_count"),
                         {account_number(json, "wrong_at")}};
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
  const auto uses_provider = [&](const Account& version) {
    const bool was_reset = account.totp.empty() && version.editions.totp < account.editions.totp;
    return version.uses_provider && !was_reset;
  };
  account.uses_provider = uses_provider(replicated) || uses_provider(local);
  account.recovery = merged_codes(replicated.recovery, local.recovery);
  account.wrong_codes = std::max(replicated.wrong_codes, local.wrong_codes);
  return account;
}

}  // namespace vigie::board
