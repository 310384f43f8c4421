// vigie journal kept DIR: the reports that a node kept for its readers and has not filed. Read
// before a data folder is given up: nobody else has them.
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "messages/codec/stored_reports_codec.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"

namespace vigie::cli {
namespace {

int print_kept(const Globals& globals, const std::string& dir) {
  const auto journal = open_journal_folder(dir);
  if (!journal) return complain(journal.error());
  const auto value = (*journal)->value(codec::kept_value);
  if (!value) return complain(value.error());
  const codec::KeptOnDisk kept = codec::decode_kept(value->value_or(""));
  for (const FileReport& filed : kept.reports) {
    const bool is_preliminary = std::holds_alternative<Preliminary>(filed.report);
    std::visit(
        [&](const auto& report) {
          const std::string exam = std::to_string(report.exam.value);
          const std::string author = std::to_string(filed.author.value);
          const std::string kind = is_preliminary ? "preliminary" : "signed";
          tell(globals,
               {{"exam", exam},
                {"report", std::to_string(report.report.value)},
                {"kind", kind},
                {"author", filed.author.value},
                {"at", filed.written.value},
                {"text", report.text}},
               "exam " + exam + ", " + kind + " by person " + author + ":\n" + report.text + '\n');
        },
        filed.report);
  }
  if (!kept.unreadable.empty()) {
    const std::string bytes = std::to_string(kept.unreadable.size());
    return damaged(globals,
                   {Errc::corrupt, "stored reports: " + bytes + " bytes cannot be decoded"});
  }
  if (kept.reports.empty() && !globals.json)
    tell(globals, {}, "no reports are stored only on this disk");
  return Exit::ok;
}

}  // namespace

void add_kept(CLI::App& journal_verb, Globals& globals, int& code) {
  auto dir = std::make_shared<std::string>();
  auto* verb = journal_verb.add_subcommand(
      "kept", "print signed reports that this node has not yet forwarded");
  verb->fallthrough()->add_option("DIR", *dir, data_dir_help)->required();
  verb->callback([&, dir] { code = print_kept(globals, *dir); });
}

}  // namespace vigie::cli
