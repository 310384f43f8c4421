// vigie journal kept DIR: prints the reports that a node has stored and not yet forwarded. They
// exist nowhere else, so the operator reads them before discarding a data directory.
#include <CLI/CLI.hpp>
#include <iostream>
#include <iterator>

#include "config/settings/settings.hpp"
#include "messages/codec/stored_reports_codec.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

void print_report(const Globals& globals, const FileReport& stored) {
  const std::string exam = std::to_string(exam_of(stored).value);
  const std::string kind =
      std::holds_alternative<Preliminary>(stored.report) ? "preliminary" : "signed";
  const auto* revise = std::get_if<ReviseReport>(&stored.report);
  const std::string revision(revise ? name_of(revise->kind) : "");
  const auto [text, critical] = std::visit(
      [](const auto& report) { return std::pair(report.text, report.critical); }, stored.report);
  const std::string heading = "exam " + exam + ", " + (revise ? revision : kind) + " by person " +
                              std::to_string(stored.author.value) +
                              (critical.empty() ? "" : ", CRITICAL (" + critical + ")");
  tell(globals,
       {{"exam", exam},
        {"report", std::to_string(report_of(stored).value)},
        {"kind", kind},
        {"revision", revision},
        {"critical", critical},
        {"author", stored.author.value},
        {"at", stored.written.value},
        {"text", text}},
       heading + ":\n" + text + '\n');
}

int print_kept(const Globals& globals, const std::string& dir) {
  const auto folder = journal_folder(dir);
  if (const std::string work = folder ? local_work_text(*folder) : ""; !work.empty()) {
    std::cerr << "vigie: leave in place " << work << ". The node hands them over by itself\n";
  }
  const auto journal = open_journal_folder(dir);
  if (!journal) return complain(journal.error());
  const auto value = (*journal)->value(codec::kept_value);
  if (!value) return complain(value.error());
  const codec::KeptOnDisk kept = codec::decode_kept(value->value_or(""));
  for (const FileReport& stored : kept.reports) print_report(globals, stored);
  if (!kept.unreadable.empty()) {
    const std::string bytes = std::to_string(kept.unreadable.size());
    return damaged(globals,
                   {Errc::corrupt, "stored reports: " + bytes + " bytes cannot be decoded"});
  }
  if (kept.reports.empty() && !globals.json)
    tell(globals, {}, "no reports are stored only on this disk");
  return Exit::ok;
}

std::string count_of_local_exams(const std::filesystem::path& folder) {
  const auto journal = storage::open_rocks(folder.string(), storage::OpenMode::read, {});
  if (!journal) return journal.error().code == Errc::not_found ? "0" : "unknown";
  const auto replayed = replay_silently(**journal);
  return replayed ? std::to_string(replayed->room.state().exams().size()) : "unknown";
}

}  // namespace

void add_kept(CLI::App& journal_verb, Globals& globals, int& code) {
  auto dir = std::make_shared<std::string>();
  auto* verb = journal_verb.add_subcommand(
      "kept", "print signed reports that this node has not yet forwarded");
  verb->add_option("DIR", *dir, data_dir_help)->required();
  verb->callback([&, dir] { code = print_kept(globals, *dir); });
}

std::string local_work_text(const std::filesystem::path& data_dir) {
  using Files = std::filesystem::directory_iterator;
  const auto beside = settings::local_dir(data_dir), room = settings::local_room_dir(data_dir);
  std::error_code error;
  const auto messages = std::distance(Files(beside / stored_messages_folder, error), Files());
  if (messages == 0 && !std::filesystem::exists(room, error)) return {};
  return "the exams and HL7 messages in " + beside.string() +
         " (exams: " + count_of_local_exams(room) + ", messages: " + std::to_string(messages) + ')';
}

}  // namespace vigie::cli
