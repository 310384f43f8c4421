// What importing spreadsheets would do to a directory: all problems, or all changes. It changes
// nothing itself. The command line and the board show the plan, and then send its command.
#pragma once

#include <cstdint>
#include <vector>

#include "messages/replies/office.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/office/tables/review/import_plan.hpp"

namespace vigie::tables {

/// Cost: about linear in the rows; up to seconds for files at the limits of nodes/office/sheets.
/// @param directory Normalised.
ImportPlan plan_import(const Directory& directory, const std::vector<ImportFile>& files,
                       const ImportOptions& options);

/// The one command that applies a plan: ApplyDirectory for an administrator, else PublishRoster.
/// The room refuses either if the directory is no longer `before`.
Command import_command(const Directory& before, const ImportPlan& plan, Role role);

/// The plan as `--json` prints it, and as the board's API returns it.
/// @param version Of the directory that the plan was made from.
replies::ImportPreview preview_of(const ImportPlan& plan, std::uint32_t version, Language language);

}  // namespace vigie::tables
