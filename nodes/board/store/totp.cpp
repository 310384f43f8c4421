#include "nodes/board/store/totp.hpp"

#include <liboath/oath.h>

#include <cstdlib>

#include "messages/support/text.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t totp_secret_bytes = 20, totp_digits = 6, totp_drift_steps = 1;

std::string uri_component(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const bool is_plain = support::is_alphanumeric(c) || c == '-' || c == '.';
    out += is_plain ? std::string(1, c) : '%' + support::to_hex({&c, 1});
  }
  return out;
}

}  // namespace

std::string make_totp_secret() {
  return support::from_hex(generate_token(totp_secret_bytes)).value_or("");
}

std::string totp_secret_text(std::string_view secret) {
  char* text = nullptr;
  std::size_t size = 0;
  const int outcome = ::oath_base32_encode(secret.data(), secret.size(), &text, &size);
  VIGIE_ASSERT(outcome == OATH_OK);
  std::string out(text, size);
  std::free(text);
  return out;
}

std::string totp_uri(std::string_view secret, std::string_view issuer, std::string_view name) {
  return "otpauth://totp/" + uri_component(issuer) + ':' + uri_component(name) +
         "?secret=" + totp_secret_text(secret) + "&issuer=" + uri_component(issuer);
}

std::optional<std::int64_t> totp_step_of(std::string_view secret, std::string code, UtcTime now) {
  static const int started = ::oath_init();
  VIGIE_ASSERT(started == OATH_OK);
  std::erase(code, ' ');
  const bool is_code = code.size() == totp_digits && support::all_digits(code);
  if (!is_code || secret.empty()) return std::nullopt;
  int offset = 0;
  const int outcome = ::oath_totp_validate2(
      secret.data(), secret.size(), now.value / 1000, OATH_TOTP_DEFAULT_TIME_STEP_SIZE,
      OATH_TOTP_DEFAULT_START_TIME, totp_drift_steps, &offset, code.c_str());
  if (outcome < 0) return std::nullopt;
  return now.value / 1000 / OATH_TOTP_DEFAULT_TIME_STEP_SIZE + offset;
}

}  // namespace vigie::board
