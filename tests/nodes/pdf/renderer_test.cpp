// Every way in which vigie-pdf can fail is an error of its caller, and no more.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "nodes/pdf/renderer.hpp"

namespace vigie::pdf {
namespace {

const delivery::PrintedReport one_section{{{delivery::PrintedPart::section, "A", "é\nb"}}};

/// With a shell script in the place of vigie-pdf.
Result<std::string> render_by_script(const std::string& script, Millis timeout = 60_s) {
  const std::string path = ::testing::TempDir() + "vigie-renderer-" + std::to_string(::getpid());
  std::ofstream(path) << "#!/bin/sh\n" << script << "\n";
  std::filesystem::permissions(path, std::filesystem::perms::owner_all);
  auto result = render_with(path, timeout, one_section);
  std::filesystem::remove(path);
  return result;
}

TEST(PdfRenderer, PassesTheReportAndReturnsTheOutput) {
  const auto pdf = render_by_script("printf %%PDF-; cat");
  ASSERT_TRUE(pdf) << pdf.error().what;
  EXPECT_EQ(delivery::decode_printed(pdf->substr(5)), one_section);
  EXPECT_FALSE(delivery::decode_printed(pdf->substr(5, 6)));
}

TEST(PdfRenderer, NamesTheCauseOfEachFailure) {
  const std::pair<const char*, const char*> cases[] = {
      {"printf %%PDF-; kill -KILL $$", "vigie-pdf ended on signal 9"},
      {"printf %%PDF-; exit 3", "vigie-pdf wrote no complete PDF, and exited with 3"},
      {"cat", "vigie-pdf wrote no complete PDF, and exited with 0"},
      {"echo 'vigie-pdf: no font'; exit 70", "vigie-pdf: no font"},
      {"exec cat /dev/zero", "the PDF is larger than 4 MiB"}};
  for (const auto& [script, cause] : cases) {
    const auto pdf = render_by_script(script);
    EXPECT_EQ(pdf ? "no failure" : pdf.error().what, cause);
  }
  EXPECT_EQ(render_by_script("exec tail -f /dev/null", 20_ms).error().code, Errc::timeout);
  EXPECT_EQ(render_with("/nonexistent", 60_s, one_section).error().what,
            "cannot run /nonexistent: No such file or directory");
}

}  // namespace
}  // namespace vigie::pdf
