// What the listener concludes from the recipients that the directory gives a feed's hospitals.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/types/directory.hpp"

namespace vigie::door {

/// hl7::Feed::repertoire_max. Only a feed that is the sole recipient of its hospitals knows every
/// character set in which their reports will be read.
/// @param ascii_feeds The names of this centre's feeds with `charset = "ASCII"`.
hl7::Repertoire repertoire_max_of(const hl7::Feed& feed, const std::set<std::string>& ascii_feeds,
                                  const Directory& directory);

/// The delivery ledger owes `feed` the notice of the exam's end, so the listener sends none itself.
bool is_ending_in_ledger(const Exam& exam, std::string_view feed, const Directory& directory);

}  // namespace vigie::door
