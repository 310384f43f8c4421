// The data sets of C-FIND requests and responses in the Study Root model (DICOM PS3.4 annex C).
#pragma once

#include <string>
#include <vector>

#include "nodes/pacs/tracker/source.hpp"

class DcmDataset;

namespace vigie::pacs {

/// A hierarchical query, which every PACS must accept: the attributes of one level, and a single
/// UID for each level above it. @return False if DCMTK's data dictionary is missing.
bool write_identifier(const imaging::PageQuery& query, DcmDataset& identifier);

/// In UTF-8, also if the response declares no character set or a wrong one.
std::vector<std::string> values_in(DcmDataset& response, imaging::Tag tag);

}  // namespace vigie::pacs
