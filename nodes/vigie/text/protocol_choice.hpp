// Finds the person or protocol in the directory that a typed name refers to.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/directory.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::cli {

/// By id, by name, or by a part of the name that only one person has.
/// @errors bad_value: nobody, or several.
Result<PersonId> person_in(const Directory& directory, const std::string& typed);

/// The words at the beginning of a line that name somebody, for person_in().
struct Name {
  std::string text;
  std::size_t words = 0;  ///< how many they are
  std::string when;       ///< what follows an @ behind them
};
/// A whole name is taken as such, however many words it has. Of a part no more words are taken than
/// tell one person.
Name name_in(const Directory& directory, const std::vector<std::string>& words);
/// Of "LECTEUR" or "LECTEUR@QUAND".
Name name_and_time_in(const Directory& directory, std::vector<std::string> words);

/// As people type it: "avc-tdm" is "AVC-TDM v3", where no other version is in the catalogue.
/// @return nullptr: there is none, or more than one.
const Protocol* protocol_named(const Directory& directory, std::string_view typed);

/// The warning for a protocol of another modality or region; empty if it fits.
std::string doubt_about(const Protocol& protocol, const ExamCard& card);

}  // namespace vigie::cli
