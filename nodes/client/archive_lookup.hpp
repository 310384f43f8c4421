// QueryKind::exam and QueryKind::why cover the waiting room only. To read a closed exam too, send
// the query, and if may_be_archived(), send archive_query() of it.
#pragma once

#include <string_view>

#include "messages/types/protocol/wire.hpp"

namespace vigie::client {

/// True if the reply does not show an exam of the waiting room. For a closed exam with a pending
/// late report the room shows only that report, in the state CLOSED.
bool may_be_archived(Errc code, std::string_view json);

/// The same question, with the same reason, for the waiting room and then the archive. Its reply
/// has the key `archived`; an exam that was erased gives Errc::erased.
Query archive_query(const Query& query);

/// True if the reply to archive_query() says more than the first one.
bool is_archive_reply_better(Errc first, Errc second);

}  // namespace vigie::client
