#include "actors/core/search/research/objection.hpp"

#include <sodium/crypto_generichash.h>

#include <array>
#include <bit>
#include <string>

#include "messages/support/text.hpp"

namespace vigie::search {

PatientKey objection_key(EstablishmentId hospital, std::string_view patient_number) {
  const std::string input = "objection " + std::to_string(hospital.value) + ' ' +
                            support::upper_case(support::trim(patient_number, " "));
  std::array<unsigned char, sizeof(PatientKey)> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(input.data()),
                     input.size(), nullptr, 0);
  return std::bit_cast<PatientKey>(hash);
}

}  // namespace vigie::search
