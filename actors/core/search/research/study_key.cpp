#include "actors/core/search/research/study_key.hpp"

#include <sodium/crypto_generichash.h>

#include <algorithm>
#include <bitset>
#include <span>

#include "messages/support/text.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t study_name_bytes_max = 40, pseudonym_bytes = 12, fingerprint_digits = 12;

bool is_study_name(std::string_view name) {
  return !name.empty() && name.size() <= study_name_bytes_max && name[0] >= 'a' &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

/// Finds what people type: a repeated block, a count, decimal digits or text. A random secret fails
/// less than once in 100 million. The hash of a password passes, because it looks random.
bool has_pattern(const StudyKey::Secret& secret) {
  constexpr std::size_t distinct_min = 18;
  std::bitset<256> bytes, steps;
  for (std::size_t i = 0; i < secret.size(); ++i) {
    bytes.set(secret[i]);
    if (i > 0) steps.set(static_cast<unsigned char>(secret[i] - secret[i - 1]));
  }
  const auto is_decimal = [](unsigned char byte) { return byte / 16 < 10 && byte % 16 < 10; };
  const auto is_ascii = [](unsigned char byte) { return byte < 128; };
  return std::min(bytes.count(), steps.count()) < distinct_min ||
         std::ranges::all_of(secret, is_decimal) || std::ranges::all_of(secret, is_ascii);
}

}  // namespace

Result<StudyKey> StudyKey::of(std::string_view study, std::string_view secret) {
  Secret bytes{};
  if (!support::from_hex(secret, bytes)) {
    return bad_value("the secret must be 64 hexadecimal digits");
  }
  return of(study, bytes);
}

Result<StudyKey> StudyKey::of(std::string_view study, const Secret& secret) {
  if (!is_study_name(study)) {
    return bad_value(
        "a study's name has 1 to 40 characters among a-z, 0-9 and -, and starts with a letter");
  }
  if (has_pattern(secret)) return bad_value("the secret is weak: it was not generated at random");
  StudyKey key;
  key.study_ = study;
  key.secret_ = secret;
  return key;
}

std::string StudyKey::secret_text() const { return support::to_hex(secret_); }

std::string StudyKey::fingerprint() const {
  return pseudonym('K', "").substr(2, fingerprint_digits);
}

std::string StudyKey::pseudonym(char kind, std::string_view identity) const {
  const std::string input = study_ + ' ' + kind + ' ' + std::string(identity);
  std::array<unsigned char, crypto_generichash_BYTES> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(input.data()),
                     input.size(), secret_.data(), secret_.size());
  return std::string{kind, '-'} + support::to_hex(std::span(hash).first(pseudonym_bytes));
}

}  // namespace vigie::search
