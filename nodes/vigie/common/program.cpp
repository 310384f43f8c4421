#include "nodes/vigie/common/program.hpp"

#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <iostream>
#include <map>
#include <sstream>

#include "messages/support/misspelling.hpp"
#include "messages/support/text.hpp"

namespace vigie::cli {
namespace {

constexpr std::size_t columns_max = 100;
constexpr std::size_t subcommand_columns = 18;

/// With line ends where a line would have more than `columns`.
std::string folded(const std::string& text, std::size_t columns) {
  std::string out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line); out += '\n') {
    std::istringstream words(line);
    std::size_t used = 0;
    for (std::string word; words >> word; used += word.size()) {
      const bool fits = used + 1 + word.size() <= columns;
      if (used > 0) out += fits ? ' ' : '\n';
      used = used > 0 && fits ? used + 1 : 0;
      out += word;
    }
  }
  if (!out.empty() && text.back() != '\n') out.pop_back();
  return out;
}

std::string help_row(const std::string& name, const std::string& meaning, std::size_t indent) {
  std::ostringstream out;
  CLI::detail::format_help(out, name, folded(meaning, columns_max - indent), indent);
  return out.str();
}

/// The list of subcommands shows only the first line of each description. Long lines are wrapped.
class HelpPage : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    return folded(app->get_description(), columns_max) + '\n' + make_usage(app, name) +
           make_positionals(app) + make_subcommands(app, mode) + make_groups(app, mode) + '\n' +
           folded(app->get_footer(), columns_max) + '\n';
  }

  std::string make_subcommand(const CLI::App* subcommand) const override {
    const std::string all = subcommand->get_description();
    return help_row(subcommand->get_name(), all.substr(0, all.find('\n')), subcommand_columns);
  }

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    return help_row(make_option_name(option, is_positional) + make_option_opts(option),
                    make_option_desc(option), get_column_width());
  }
};

/// Other programs' words for the subcommands of `vigie`.
bool is_synonym(const std::string& typed, const std::string& subcommand) {
  static const std::map<std::string, std::string> synonyms = {
      {"list", "exams"},  {"ls", "exams"},      {"queue", "exams"},
      {"show", "exam"},   {"get", "exam"},      {"describe", "exam"},
      {"find", "search"}, {"health", "status"}, {"info", "status"}};
  const auto at = synonyms.find(typed);
  return at != synonyms.end() && at->second == subcommand;
}

/// The subcommands of `parent` that resemble `typed`, then those of that name one level below.
std::vector<std::string> meant_commands(const CLI::App& parent, const std::string& path,
                                        const std::string& typed) {
  std::vector<std::string> meant, nested;
  for (const CLI::App* one : parent.get_subcommands({})) {
    const std::string& name = one->get_name();
    const bool is_prefix = typed.size() >= 3 && name.starts_with(typed);
    if (is_prefix || is_synonym(typed, name) || support::is_misspelling(typed, name))
      meant.push_back(path + ' ' + name);
    for (const CLI::App* below : one->get_subcommands({})) {
      if (below->get_name() == typed) nested.push_back(path + ' ' + name + ' ' + typed);
    }
  }
  meant.insert(meant.end(), nested.begin(), nested.end());
  return meant;
}

/// @return False if the command line has another fault.
bool report_unknown_subcommand(const CLI::App& app) {
  const auto unknown = app.remaining(true);
  if (unknown.empty()) return false;
  const CLI::App* parent = &app;
  std::string path = "vigie";
  while (!parent->get_subcommands().empty()) {
    parent = parent->get_subcommands().front();
    path += ' ' + parent->get_name();
  }
  const auto meant = meant_commands(*parent, path, unknown.front());
  if (parent != &app && meant.empty()) return false;
  std::cerr << "vigie: unknown subcommand \"" << unknown.front() << "\"; see " << path
            << " --help\n";
  if (!meant.empty()) std::cerr << "Did you mean:\n  " << support::join(meant, "\n  ") << '\n';
  return true;
}

}  // namespace

void begin_program(CLI::App& app, const std::string& version) {
  const rlimit no_core_dump{};  // memory holds patient data and keys
  ::setrlimit(RLIMIT_CORE, &no_core_dump);
  app.formatter(std::make_shared<HelpPage>());
  // Subcommands inherit this footer; run_program() sets the program's own.
  app.footer(
      "Global options (-C, --json, --patience): see `vigie --help`.\n"
      "JSON keys: ops/docs/json-keys.md.");
  app.set_version_flag("--version", version);
  app.require_subcommand(1);
  app.fallthrough();  // inherited: the global options may follow any subcommand
}

int run_program(CLI::App& app, Globals& globals, const int& code, int argc, char** argv) {
  app.add_option("-C,--config", globals.config,
                 "client file with your key and the centres' addresses (default: $VIGIE_CONFIG)");
  app.add_flag("--json", globals.json, "print JSON instead of text");
  app.add_option("--history", globals.history,
                 "append every request and reply to this file, or to NAME.jsonl in this directory");
  app.add_option("--patience", globals.patience_s,
                 "timeout for a connection or a reply, in seconds")
      ->check(CLI::Range(1, 3600));
  app.footer(
      "Run `vigie SUBCOMMAND --help` for a subcommand's options. Paths such as ops/docs/install.md "
      "are in the source tree, or in /usr/share/doc/vigie.\n"
      "Exit codes: 0 success, 64 usage error, 65 refused or damaged data, 66 no such file, 69 no "
      "centre answers or no service, 73 already exists, 74 I/O error, 75 temporary failure or "
      "degraded, 77 permission denied, 78 configuration error.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (report_unknown_subcommand(app)) return Exit::usage;
    return app.exit(error) == 0 ? Exit::ok : Exit::usage;
  }
  return code;
}

void add_language_option(CLI::App& subcommand, Language& language, const std::string& help) {
  const auto set = [&language](const std::string& code) {
    language = code == "fr" ? Language::french : Language::english;
  };
  subcommand
      .add_option_function<std::string>(
          "--language", set, help + " (default: " + (language == Language::french ? "fr)" : "en)"))
      ->check(CLI::IsMember({"fr", "en"}));
}

}  // namespace vigie::cli
