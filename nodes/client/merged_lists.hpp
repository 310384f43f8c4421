// One list of exams from the replies of the local room and the shared room. Pure.
#pragma once

#include <string_view>

#include "messages/types/protocol/wire.hpp"

namespace vigie::client {

/// Whether the argument of a search asks for the first page of a list, and not for one exam.
bool is_first_search_page(std::string_view argument);

/// The local room's rows, then the shared room's. An exam that is in both rooms during its import
/// is listed as the shared room has it. If either room refused, the result is the shared room's
/// reply.
QueryReply merge_lists(const QueryReply& local, QueryReply shared);

}  // namespace vigie::client
