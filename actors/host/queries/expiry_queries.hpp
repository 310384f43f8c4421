// Who is shown which rows of the list of expiries.
#pragma once

#include <string_view>
#include <vector>

#include "actors/host/queries/query_call.hpp"
#include "messages/replies/expiries.hpp"

namespace vigie::actors {

/// The whole list. @param ahead As for presentation::expiries().
std::vector<replies::Expiry> all_expiries(const NodeView& node, Now now, Millis ahead = {});
/// The whole list for a user who runs the service, and otherwise the user's own rows.
std::vector<replies::Expiry> visible_expiries(const QueryCall& call, Millis ahead = {});
/// For DirectoryPart::expiries.
std::vector<replies::Expiry> own_rights_ending(const QueryCall& call);

// The arguments `expiries=DAYS` and `accounts` of QueryKind::directory.
QueryOutcome answer_expiries(const QueryCall& call, std::string_view days);
QueryOutcome answer_account_keys(const QueryCall& call);

}  // namespace vigie::actors
