// A study's name and secret, and the pseudonyms that they give.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "messages/types/base/result.hpp"

namespace vigie::search {

class StudyKey {
 public:
  using Secret = std::array<unsigned char, 32>;

  /// @param study 1 to 40 characters among a-z, 0-9 and `-`, starting with a letter.
  /// @param secret 64 hexadecimal digits.
  /// @errors bad_value: either is malformed, or the secret has a pattern that a random one lacks.
  static Result<StudyKey> of(std::string_view study, std::string_view secret);
  static Result<StudyKey> of(std::string_view study, const Secret& secret);

  const std::string& study() const { return study_; }
  std::string secret_text() const;
  /// Tells two keys apart in the audit trail, and reveals nothing of the secret.
  std::string fingerprint() const;
  /// `kind`, a hyphen and 96 bits of BLAKE2b, keyed with the secret. It also depends on the study's
  /// name, so two studies differ even if a secret was copied.
  std::string pseudonym(char kind, std::string_view identity) const;

 private:
  std::string study_;
  Secret secret_{};
};

}  // namespace vigie::search
