#include "nodes/vigie/common/program.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>

#include "nodes/vigie/common/help_page.hpp"

namespace vigie::cli {
namespace {

[[noreturn]] void run_data_program(char** argv) {
  std::error_code ignored;  // execv() reports the failure
  const auto program =
      std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path() / "vigie-data";
  ::execv(program.c_str(), argv);
  const std::string cause = std::strerror(errno);
  std::cerr << "vigie: this subcommand needs " << program.string() << ": " << cause
            << "\n  In a source tree, build it: cmake --build "
            << program.parent_path().parent_path().string() << " --target vigie-data\n";
  std::_Exit(Exit::unavailable);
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
    const auto unknown = app.remaining();
    if (app.get_subcommands().empty() && !unknown.empty()) {
      std::cerr << "vigie: unknown subcommand \"" << unknown.front() << "\"; see vigie --help\n";
      return Exit::usage;
    }
    return app.exit(error) == 0 ? Exit::ok : Exit::usage;
  }
  return code;
}

void forward_to_data_program(CLI::App& parent, const std::string& name, const std::string& summary,
                             char** argv) {
  parent.add_subcommand(name, summary)->preparse_callback([argv](std::size_t) {
    run_data_program(argv);
  });
}

}  // namespace vigie::cli
