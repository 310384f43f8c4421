#include "actors/core/search/research/objection.hpp"

#include <sodium/crypto_generichash.h>

#include <algorithm>
#include <array>
#include <bit>
#include <string>

namespace vigie::search {

PatientKey objection_key(EstablishmentId hospital, std::string_view patient_number) {
  const std::size_t first = std::min(patient_number.find_first_not_of(' '), patient_number.size());
  std::string input = "objection " + std::to_string(hospital.value) + ' ';
  for (const char c :
       patient_number.substr(first, patient_number.find_last_not_of(' ') + 1 - first)) {
    input += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  std::array<unsigned char, sizeof(PatientKey)> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(input.data()),
                     input.size(), nullptr, 0);
  return std::bit_cast<PatientKey>(hash);
}

}  // namespace vigie::search
