// A ticket is ISSUER.BODY.ENVELOPE[.ENVELOPE...], each part in hexadecimal. The body is encrypted
// with a random key. Each board's envelope holds that key and the body's hash, encrypted with the
// key that this board shares with the issuer. Without the hash, one recipient could replace the
// body for the others.
#include "nodes/board/store/tickets.hpp"

#include <sodium.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "messages/support/text.hpp"

namespace vigie::board {
namespace {

constexpr std::string_view body_purpose = "vigie ticket", envelope_purpose = "vigie envelope";

link::SecretKey ticket_hash(std::string_view text) {
  link::SecretKey hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size(), nullptr, 0);
  return hash;
}

/// Boards of different releases exchange these, so never rename or remove one.
void for_each_claim(auto& ticket, const auto& visit) {
  auto& login = ticket.login;
  visit("key", ticket.keys.secret_key);
  visit("name", ticket.name);
  visit("active_at", ticket.active_at.value);
  visit("locked_at", ticket.locked_at.value);
  visit("kind", login.kind);
  visit("id", login.id);
  visit("browser", login.browser);
  visit("post", login.post);
  visit("password", login.credentials.password.number);
  visit("password_at", login.credentials.password.at.value);
  visit("totp", login.credentials.totp.number);
  visit("totp_at", login.credentials.totp.at.value);
  visit("logout_url", login.provider_logout_url);
  visit("recovery", login.used_recovery_code);
  visit("begun_at", login.begun_at.value);
  visit("unlocked_at", login.unlocked_at.value);
  visit("lock_after", login.lock_after.value);
  visit("lasts", login.lasts.value);
}

std::string encrypt_claims(const Ticket& ticket, const link::SecretKey& key) {
  Json json = Json::object();
  for_each_claim(ticket, [&](const char* name, const auto& value) { json[name] = value; });
  return encrypt_text(key, json.dump(-1, ' ', false, Json::error_handler_t::replace), body_purpose);
}

std::optional<Ticket> open_claims(std::string_view body, const link::SecretKey& key) try {
  const Json json = Json::parse(open_text(key, body, body_purpose).value_or(""));
  Ticket ticket;
  for_each_claim(ticket, [&](const char* name, auto& value) { json.at(name).get_to(value); });
  ticket.keys.public_key = link::public_key_of(ticket.keys.secret_key);
  const bool has_marks = support::from_hex(ticket.login.browser).value_or("").size() == 16;
  return has_marks && ticket.login.kind <= LoginKind::link ? std::optional(ticket) : std::nullopt;
} catch (const Json::exception&) {
  return std::nullopt;
}

link::SecretKey saved_login_key(std::string_view secret) {
  return ticket_hash("vigie saved login " + std::string(secret));
}

}  // namespace

bool is_logged_out(const Login& login, const PublicKey& user, const Marks& marks) {
  return marks.find(user, MarkKind::login, logout_mark(login)) ||
         marks.lost_until(user, logout_mark(login)) >= login.begun_at ||
         marks.lost_until(user, lock_mark(login)) >= login.begun_at;
}

std::string encrypt_saved_login(const Ticket& ticket, std::string_view secret) {
  return std::to_string(ticket.until().value) + ' ' +
         encrypt_claims(ticket, saved_login_key(secret));
}

std::optional<Ticket> open_saved_login(std::string_view saved, std::string_view secret) {
  return open_claims(saved.substr(saved.find(' ') + 1), saved_login_key(secret));
}

UtcTime saved_login_until(std::string_view saved) {
  return {support::parse_number<std::int64_t>(saved.substr(0, saved.find(' '))).value_or(0)};
}

void Tickets::trust(std::vector<PublicKey> boards) {
  boards.push_back(own_.public_key);
  std::erase_if(shared_,
                [&](const auto& one) { return !std::ranges::contains(boards, one.first); });
  for (const PublicKey& board : boards) {
    if (shared_.contains(board)) continue;
    link::SecretKey key{};
    if (crypto_box_beforenm(key.data(), board.data(), own_.secret_key.data()) == 0)
      shared_[board] = key;
  }
}

std::string Tickets::encrypt(const Ticket& ticket) const {
  link::SecretKey key{};
  randombytes_buf(key.data(), key.size());
  const std::string body = encrypt_claims(ticket, key);
  const link::SecretKey hash = ticket_hash(body);
  const auto content = std::string(key.begin(), key.end()).append(hash.begin(), hash.end());
  std::string text = support::to_hex(own_.public_key) + '.' + support::to_hex(body);
  for (const auto& [board, shared] : shared_) {
    text += '.' + support::to_hex(encrypt_text(shared, content, envelope_purpose));
  }
  return text;
}

std::optional<Ticket> Tickets::open(std::string_view text) const {
  const std::vector<std::string> parts = support::split(text, ".");
  PublicKey issuer{};
  if (parts.size() < 3 || !support::from_hex(parts[0], issuer) || !shared_.contains(issuer)) {
    return std::nullopt;
  }
  const std::string body = support::from_hex(parts[1]).value_or("");
  const link::SecretKey hash = ticket_hash(body);
  for (std::size_t i = 2; i < parts.size(); ++i) {
    const std::string envelope = support::from_hex(parts[i]).value_or("");
    const auto content = open_text(shared_.at(issuer), envelope, envelope_purpose);
    link::SecretKey key{};
    if (!content || content->size() != key.size() + hash.size()) continue;
    if (sodium_memcmp(content->data() + key.size(), hash.data(), hash.size()) != 0) break;
    std::copy_n(content->begin(), key.size(), key.begin());
    return open_claims(body, key);
  }
  return std::nullopt;
}

std::string Tickets::secret_of(const Ticket& ticket) const {
  const auto& [password, totp] = ticket.login.credentials;
  const Json input = {"vigie login", ticket.keys.public_key, ticket.login.id, password.number,
                      totp.number};
  return support::to_hex(derived_key(own_.secret_key, input.dump()));
}

}  // namespace vigie::board
