// `vigie-pacs --check`: prints what each PACS supports, and how a study would be matched. It
// changes nothing in the waiting room, and prints no patient's name or number.
#pragma once

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/client/client.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::pacs {

/// With several PACS, the highest counts.
enum class CheckResult { no_study, passed, unknown_hospital, failed };

/// @param query Finds the studies to try. With an accession number, `room` is asked about each.
CheckResult check_pacs(const settings::PacsSettings& server, imaging::Source& source,
                       const imaging::PageQuery& query, client::Client& room);

}  // namespace vigie::pacs
