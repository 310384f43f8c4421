// Searches a PACS by C-FIND (DCMTK). It never listens, stores or retrieves.
#pragma once

#include <memory>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::pacs {

/// The process must ignore SIGPIPE. @param access Has `dicom`.
std::unique_ptr<imaging::Source> make_cfind_client(const settings::PacsAccess& access);

}  // namespace vigie::pacs
