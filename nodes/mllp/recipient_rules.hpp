// What the listener concludes from the recipients that the directory gives a feed's hospitals.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "nodes/hospital/inbox.hpp"
#include "nodes/mllp/mllp_client.hpp"

namespace vigie::door {

/// hl7::Feed::repertoire_max. Only a feed that is the sole recipient of its hospitals knows every
/// character set in which their reports will be read.
/// @param ascii_feeds The names of this centre's feeds with `charset = "ASCII"`.
hl7::Repertoire repertoire_max_of(const hl7::Feed& feed, const std::set<std::string>& ascii_feeds,
                                  const Directory& directory);

/// Lets a message go only while the up-to-date room wants it sent. A node that was stopped or cut
/// off would otherwise send it after another node's newer message.
MllpClient::Permission while_current(const DeliveryJob& given, FeedAddendum addendum,
                                     ExamLookup& room,
                                     const std::shared_ptr<hospital::Inbox>& inbox);

}  // namespace vigie::door
