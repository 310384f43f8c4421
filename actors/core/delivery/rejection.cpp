#include "actors/core/delivery/rejection.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include "messages/hl7/terms/codes.hpp"

namespace vigie::delivery {
namespace {

/// "Application record locked" and "Application internal error".
constexpr std::string_view temporary_errors[] = {"206", "207"};
/// Of syntax, unsupported messages, and unknown or duplicate keys.
constexpr std::string_view permanent_errors[] = {"100", "101", "102", "103", "104", "200",
                                                 "201", "202", "203", "204", "205"};

/// Beginnings of words, as hl7::capitals() writes them.
constexpr std::string_view temporary_words[] = {
    "LOCK",      "DEADLOCK",   "VERROU",      "BLOQUE",     "BUSY",          "OCCUPE",
    "IN USE",    "EN COURS",   "TIMEOUT",     "TIME OUT",   "TIMED OUT",     "TEMPORA",
    "RETRY",     "TRY AGAIN",  "LATER",       "REESSAY",    "PLUS TARD",     "ULTERIEUREMENT",
    "UNAVAILAB", "INDISPONIB", "MAINTENANCE", "INTERNAL E", "ERREUR INTERNE"};
constexpr std::string_view permanent_words[] = {"INCONNU",   "UNKNOWN",    "INTROUVABLE",
                                                "NOT FOUND", "INVALID",    "DUPLICATE",
                                                "DOUBLON",   "UNSUPPORTED"};

bool has_word_of(std::span<const std::string_view> beginnings, const std::string& words) {
  return std::ranges::any_of(beginnings, [&](std::string_view beginning) {
    return words.find(' ' + std::string(beginning)) != std::string::npos;
  });
}

}  // namespace

Rejection rejection_in(const hl7::AckReading& ack) {
  const std::string words = ' ' + hl7::capitals(ack.text);
  const auto is_its_error = [&](std::string_view error) { return error == ack.error; };
  if (std::ranges::any_of(temporary_errors, is_its_error) || has_word_of(temporary_words, words)) {
    return Rejection::temporary;
  }
  if (ack.meaning == hl7::AckClass::retry_later) return Rejection::deferred;
  const bool is_at_fault =
      std::ranges::any_of(permanent_errors, is_its_error) || has_word_of(permanent_words, words);
  return is_at_fault ? Rejection::permanent : Rejection::unexplained;
}

}  // namespace vigie::delivery
