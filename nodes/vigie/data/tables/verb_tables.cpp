#include "nodes/vigie/data/tables/verb_tables.hpp"

#include <CLI/CLI.hpp>

namespace vigie::cli {

void add_language_option(CLI::App& verb, Language& language, const std::string& help) {
  const auto set = [&language](const std::string& code) {
    language = code == "fr" ? Language::french : Language::english;
  };
  verb.add_option_function<std::string>(
          "--language", set, help + " (default: " + (language == Language::french ? "fr)" : "en)"))
      ->check(CLI::IsMember({"fr", "en"}));
}

void add_tables(CLI::App& app, Globals& globals, int& code) {
  const auto add = [&](const char* name, const char* summary, tables::Subject subject) {
    CLI::App& parent = *app.add_subcommand(name, summary)->require_subcommand(1);
    add_table_import(parent, subject, globals, code);
    add_table_export(parent, subject, globals, code);
  };
  add("directory", "import or export people and hospitals", tables::Subject::directory);
  add("roster", "import or export shifts", tables::Subject::roster);
}

}  // namespace vigie::cli
