#include "nodes/link/api_token.hpp"

#include <sodium.h>

#include <array>

#include "messages/support/text.hpp"
#include "messages/types/base/assert.hpp"

namespace vigie::link {
namespace {

constexpr std::string_view api_token_prefix = "vigie_";
constexpr std::size_t api_token_bytes = 32;

}  // namespace

std::string make_api_token() {
  VIGIE_ASSERT(sodium_init() >= 0);
  std::array<unsigned char, api_token_bytes> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return std::string(api_token_prefix) + support::to_hex(bytes);
}

std::optional<KeyPair> keys_of_api_token(std::string_view token) {
  const bool is_token = token.starts_with(api_token_prefix) &&
                        token.size() == api_token_prefix.size() + 2 * api_token_bytes &&
                        token.find_first_not_of("0123456789abcdef", api_token_prefix.size()) ==
                            std::string_view::npos;
  if (!is_token) return std::nullopt;
  KeyPair keys;
  crypto_generichash(keys.secret_key.data(), keys.secret_key.size(),
                     reinterpret_cast<const unsigned char*>(token.data()), token.size(), nullptr,
                     0);
  keys.public_key = public_key_of(keys.secret_key);
  return keys;
}

}  // namespace vigie::link
