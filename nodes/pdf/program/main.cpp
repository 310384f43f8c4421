// vigie-pdf: reads one encoded PrintedReport from standard input and writes its PDF to standard
// output. On failure it writes one line with the cause there instead. nodes/pdf/renderer runs it.
#include <glib.h>
#include <sys/resource.h>
#include <sysexits.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <string>

#include "nodes/pdf/program/pdfa.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::pdf {
namespace {

constexpr char usage[] =
    "vigie-pdf renders reports as PDF for vigied and vigie-board, which run it themselves.\n"
    "It takes only --help and --version. See ops/docs/report-document.md.\n";

/// Dispatching has priority, and the process ends even if its caller has died. A core file would
/// hold patient data, and these variables would change the choice of fonts.
void confine() {
  constexpr unsigned seconds_max = 60;
  ::setpriority(PRIO_PROCESS, 0, 5);
  ::alarm(seconds_max);
  const rlimit none{0, 0};
  ::setrlimit(RLIMIT_CORE, &none);
  ::unsetenv("LANGUAGE");
  ::unsetenv("PANGO_LANGUAGE");
}

Result<delivery::PrintedReport> read_report() {
  std::string bytes;
  char chunk[65536];
  while (const std::size_t got = std::fread(chunk, 1, sizeof chunk, stdin)) {
    bytes.append(chunk, got);
    if (bytes.size() > delivery::printed_bytes_max) return bad_value("the input is over 16 MiB");
  }
  auto report = delivery::decode_printed(bytes);
  if (!report || report->items.empty()) return bad_value("the input is not an encoded report");
  for (const delivery::PrintedItem& item : report->items) {
    for (const std::string* text : {&item.label, &item.text}) {
      if (!g_utf8_validate(text->c_str(), -1, nullptr)) return bad_value("a text is not UTF-8");
    }
  }
  return std::move(*report);
}

Result<std::string> render_input() {
  const auto report = read_report();
  if (!report) return report.error();
  const auto pages = draw_pages(*report);
  if (!pages) return pages.error();
  return as_pdfa(*pages, report->first(delivery::PrintedPart::metadata));
}

}  // namespace
}  // namespace vigie::pdf

int main(int count, char** arguments) {
  if (count == 2 && std::string(arguments[1]) == "--version") {
    std::puts(("vigie-pdf " + vigie::telemetry::version()).c_str());
    return EX_OK;
  }
  if (count > 1 || ::isatty(STDIN_FILENO)) {
    std::fputs(vigie::pdf::usage, stdout);
    return count == 2 && std::string(arguments[1]) == "--help" ? EX_OK : EX_USAGE;
  }
  vigie::pdf::confine();
  const auto pdf = vigie::pdf::render_input();
  const std::string out = pdf ? *pdf : "vigie-pdf: " + pdf.error().what + "\n";
  const bool is_written =
      std::fwrite(out.data(), 1, out.size(), stdout) == out.size() && std::fflush(stdout) == 0;
  // Skips the leak check of sanitised builds: Pango and Fontconfig never free their caches.
  std::_Exit(!is_written ? EX_IOERR : pdf ? EX_OK : EX_SOFTWARE);
}
