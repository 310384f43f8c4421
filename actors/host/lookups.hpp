// What clients ask, answered by what this node has applied.
#pragma once

#include <vector>

#include "actors/host/host.hpp"

namespace vigie::actors {

/// For a query that another part of the host answers: whether this key may ask for that kind. A
/// refusal is recorded in the audit trail.
Errc admit_query(const Host& host, const Query& query, Now now, const PublicKey& by);

/// Records in the audit trail what the reply shows of patients, or its refusal.
/// One reply, or several pieces in order. `now.boot` 0 leaves out what needs the clock.
/// @param by The key of who asks.
std::vector<QueryReply> answer_query(const Host& host, const Query& query, Now now,
                                     const PublicKey& by);

}  // namespace vigie::actors
