// vigie directory import|export and vigie roster import|export (ops/docs/spreadsheets.md).
#pragma once

#include "nodes/office/tables/import.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Adds `directory` and `roster`, each with its two subcommands.
void add_tables(CLI::App& app, Globals& globals, int& code);

void add_table_import(CLI::App& parent, tables::Subject subject, Globals& globals, int& code);
void add_table_export(CLI::App& parent, tables::Subject subject, Globals& globals, int& code);

/// The option --language, for "fr" or "en". Its default is the value that `language` has.
void add_language_option(CLI::App& verb, Language& language, const std::string& help);

}  // namespace vigie::cli
