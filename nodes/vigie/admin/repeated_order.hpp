// An order in an HL7 file may be a later or an earlier version of an open exam. The waiting room
// replaces an exam's whole payload, so `vigie submit` merges first, as the MLLP listener does.
#pragma once

#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// `request` merged into `stored`, if that is the open exam of the same order and patient; else
/// `request` unchanged. Timestamps without a zone are read as mainland France's.
/// @param stored The reply to QueryKind::exam for the request's order number.
Request merged_into_stored(Request request, const Json& stored, const Establishment& hospital,
                           UtcTime now);

}  // namespace vigie::cli
