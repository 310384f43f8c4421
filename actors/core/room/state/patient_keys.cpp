#include "actors/core/room/state/patient_keys.hpp"

#include <sodium/crypto_shorthash_siphash24.h>

#include <array>
#include <bit>

#include "messages/types/base/holds.hpp"

namespace vigie::room {
namespace {

/// The round function of a Feistel network, of which four rounds are a secure permutation.
/// libsodium has no block cipher that runs on every processor.
std::uint64_t feistel_round(const Bits128& secret, std::uint64_t round, std::uint64_t half) {
  using Bytes128 = std::array<unsigned char, crypto_shorthash_siphash24_KEYBYTES>;
  const auto key = std::bit_cast<Bytes128>(secret);
  const auto input = std::bit_cast<Bytes128>(Bits128{round, half});
  std::array<unsigned char, crypto_shorthash_siphash24_BYTES> output{};
  crypto_shorthash_siphash24(output.data(), input.data(), input.size(), key.data());
  return std::bit_cast<std::uint64_t>(output);
}

/// Each round undoes itself, so the reverse order gives the inverse.
PatientKey permuted(const Bits128& secret, PatientKey key, std::array<std::uint64_t, 4> rounds) {
  if (!secret || !key) return key;
  for (const std::uint64_t round : rounds) {
    if (round % 2 == 0) {
      key.high ^= feistel_round(secret, round, key.low);
    } else {
      key.low ^= feistel_round(secret, round, key.high);
    }
  }
  return key;
}

}  // namespace

PatientKey stored_patient_key(const State& state, const PatientKey& public_form) {
  return permuted(state.patient_secret(), public_form, {0, 1, 2, 3});
}

PatientKey public_patient_key(const State& state, const PatientKey& stored) {
  return permuted(state.patient_secret(), stored, {3, 2, 1, 0});
}

std::optional<Command> with_stored_patient_keys(const State& state, const Command& command) {
  const bool has_requests = holds_any<Submit, Amend>(command);
  if (!has_requests || !state.patient_secret()) return std::nullopt;
  std::optional<Command> converted = command;
  const auto convert = [&](Request& request) {
    request.patient_key = stored_patient_key(state, request.patient_key);
  };
  if (auto* amend = std::get_if<Amend>(&*converted)) convert(amend->request);
  if (auto* submit = std::get_if<Submit>(&*converted)) {
    for (Request& request : submit->requests) convert(request);
    for (Request& request : submit->as_sent) convert(request);
  }
  return converted;
}

}  // namespace vigie::room
