#include "nodes/board/oidc/id_token.hpp"

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/param_build.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <jwt/algorithm.hpp>
#include <memory>
#include <optional>

#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "nodes/board/json/request_parameters.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t id_token_bytes_max = 64 * 1024;
constexpr int rsa_bits_min = 2048, rsa_bits_max = 8192;

Error token_refusal(const std::string& what) { return {Errc::unauthorised, what}; }

/// Empty if `text` is not base64url.
std::string from_base64url(std::string_view text) {
  std::string bytes(text.size(), '\0');
  std::size_t size = 0;
  const int failed =
      sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), text.data(),
                        text.size(), "=", &size, nullptr, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
  bytes.resize(failed ? 0 : size);
  return bytes;
}

template <class T, class Free>
std::unique_ptr<T, Free> owned(T* object, Free free) {
  return {object, free};
}

auto big_number(const Json& key, const char* name) {
  const std::string bytes = from_base64url(string_member(key, name));
  return owned(BN_bin2bn(reinterpret_cast<const unsigned char*>(bytes.data()),
                         static_cast<int>(bytes.size()), nullptr),
               BN_free);
}

/// cpp-jwt reads only PEM. Empty if the JWK is not a usable RSA key.
std::string pem_of(const Json& key) {
  const auto modulus = big_number(key, "n"), exponent = big_number(key, "e");
  const auto builder = owned(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (!modulus || !exponent || !builder) return {};
  const int bits = BN_num_bits(modulus.get());
  if (bits < rsa_bits_min || bits > rsa_bits_max || BN_num_bits(exponent.get()) < 2) return {};
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  const auto numbers = owned(OSSL_PARAM_BLD_to_param(builder.get()), OSSL_PARAM_free);
  const auto context =
      owned(EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* made = nullptr;
  if (!numbers || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &made, EVP_PKEY_PUBLIC_KEY, numbers.get()) != 1) {
    return {};
  }
  const auto public_key = owned(made, EVP_PKEY_free);
  const auto out = owned(BIO_new(BIO_s_mem()), BIO_free);
  if (!out || PEM_write_bio_PUBKEY(out.get(), public_key.get()) != 1) return {};
  char* text = nullptr;
  const long size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

bool may_have_signed(const Json& key, const std::string& key_id) {
  const auto allows = [&](const char* name, const char* value) {
    return !key.contains(name) || has_value(key, name, value);
  };
  return has_value(key, "kty", "RSA") && allows("use", "sig") && allows("alg", "RS256") &&
         (key_id.empty() || has_value(key, "kid", key_id));
}

/// jwt::decode() is not used: it reads the system's clock, accepts a token without `exp`, and
/// refuses an `aud` that is a list.
bool is_signed_by(const Json& key, std::string_view signed_part, std::string_view signature) {
  const std::string pem = pem_of(key);
  const bool is_signed = !pem.empty() && jwt::PEMSign<jwt::algo::RS256>::verify(
                                             pem, {signed_part.data(), signed_part.size()},
                                             {signature.data(), signature.size()})
                                             .first;
  ERR_clear_error();  // libcurl shares this thread's error queue
  return is_signed;
}

std::optional<UtcTime> time_claim(const Json& claims, const char* name) {
  const auto at = claims.find(name);
  if (at == claims.end() || !at->is_number()) return std::nullopt;
  constexpr double seconds_max = 1e12;
  return UtcTime{static_cast<std::int64_t>(std::clamp(at->get<double>(), 0.0, seconds_max) * 1000)};
}

Result<void> check_times(const Json& claims, UtcTime begun, UtcTime now) {
  const auto expires = time_claim(claims, "exp"), issued = time_claim(claims, "iat");
  const auto valid_from = time_claim(claims, "nbf"),
             authenticated = time_claim(claims, "auth_time");
  if (!expires || *expires + oidc_clock_skew <= now) return token_refusal("exp: missing or past");
  if (!issued || *issued > now + oidc_clock_skew) {
    return token_refusal("iat: missing or in the future; check this machine's clock");
  }
  if (valid_from && *valid_from > now + oidc_clock_skew) return token_refusal("nbf: in the future");
  if (!authenticated || *authenticated + oidc_clock_skew < begun) {
    return token_refusal("auth_time: missing, or the provider reused an earlier login");
  }
  return {};
}

bool is_for_client(const Json& claims, const std::string& client_id) {
  if (!has_value(claims, "aud", client_id)) return false;
  const bool needs_party = claims.contains("azp") || claims.at("aud").size() > 1;
  return !needs_party || string_member(claims, "azp") == client_id;
}

/// Pro Santé Connect may omit the claim, which its own connector reads as the lowest level.
bool reaches_level(const Json& claims, const settings::OidcSettings& settings) {
  constexpr std::array<std::string_view, 3> levels = {"eidas1", "eidas2", "eidas3"};
  const bool is_implied = !claims.contains("acr") && is_pro_sante_connect(settings);
  const std::string stated = is_implied ? "eidas1" : string_member(claims, "acr");
  if (settings.acr.empty() || stated == settings.acr) return true;
  return std::find(std::ranges::find(levels, support::lower_case(settings.acr)), levels.end(),
                   support::lower_case(stated)) != levels.end();
}

}  // namespace

bool has_value(const Json& object, const char* name, const std::string& value) {
  const auto at = object.find(name);
  if (at == object.end()) return false;
  const Json wanted = value;
  return at->is_array() ? std::find(at->begin(), at->end(), wanted) != at->end() : *at == wanted;
}

Result<Json> verified_claims(std::string_view token, const Json& key_set) {
  if (token.size() > id_token_bytes_max || std::ranges::count(token, '.') != 2) {
    return token_refusal("id_token: missing, or not a signed JWT");
  }
  const std::size_t first = token.find('.'), last = token.rfind('.');
  const Json header = json_in(from_base64url(token.substr(0, first)));
  if (string_member(header, "alg") != "RS256") return token_refusal("alg: not RS256");
  if (header.contains("crit")) return token_refusal("crit: no extension is supported");
  const std::string_view signature = token.substr(last + 1);
  const auto keys = key_set.find("keys");
  const auto is_signer = [&](const Json& key) {
    return may_have_signed(key, string_member(header, "kid")) &&
           is_signed_by(key, token.substr(0, last), signature);
  };
  const bool is_encoded = !signature.contains('=') && !from_base64url(signature).empty();
  if (!is_encoded || keys == key_set.end() || std::none_of(keys->begin(), keys->end(), is_signer)) {
    return token_refusal("signature: not made by one of the provider's current keys");
  }
  Json claims = json_in(from_base64url(token.substr(first + 1, last - first - 1)));
  if (!claims.is_object()) return token_refusal("id_token: its payload is not a JSON object");
  return claims;
}

Result<void> check_claims(const Json& claims, const settings::OidcSettings& settings,
                          const ExpectedClaims& expected, UtcTime now) {
  if (string_member(claims, "iss") != settings.issuer) return token_refusal("iss: another issuer");
  if (!is_for_client(claims, settings.client_id)) return token_refusal("aud: another client");
  if (expected.nonce.empty() || string_member(claims, "nonce") != expected.nonce) {
    return token_refusal("nonce: the token belongs to another login");
  }
  if (const auto current = check_times(claims, expected.begun, now); !current) return current;
  if (string_member(claims, "sub").empty()) return token_refusal("sub: missing");
  if (!reaches_level(claims, settings))
    return Error{Errc::not_eligible, "acr: below " + settings.acr};
  return {};
}

bool is_pro_sante_connect(const settings::OidcSettings& settings) {
  return settings.rpps_claim == "SubjectNameID" && settings.scope.contains("scope_all");
}

/// Pro Santé Connect repeats the number as the user name. Elsewhere, users may choose that name.
std::optional<std::string> rpps_in(const Json& claims, const settings::OidcSettings& settings) {
  const bool uses_name = !claims.contains(settings.rpps_claim) && is_pro_sante_connect(settings);
  return settings::parse_rpps(
      string_member(claims, uses_name ? "preferred_username" : settings.rpps_claim.c_str()));
}

}  // namespace vigie::board
