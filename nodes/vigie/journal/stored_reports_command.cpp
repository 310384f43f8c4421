// vigie journal kept DIR: prints the reports that a node has stored and not yet forwarded. They
// exist nowhere else, so the operator reads them before discarding a data directory.
#include <iostream>
#include <iterator>

#include "config/settings/settings.hpp"
#include "messages/codec/stored_reports_codec.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/vigie/common/options.hpp"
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

Result<std::vector<Json>> local_exams_in(const std::filesystem::path& folder) {
  std::vector<Json> rows;
  const auto journal = storage::open_rocks(folder.string(), storage::OpenMode::read, {});
  if (!journal && journal.error().code == Errc::not_found) return rows;
  if (!journal) return journal.error();
  const auto replayed = replay_silently(**journal);
  if (!replayed) return replayed.error();
  const room::State& state = replayed->room.state();
  state.briefs().each([&](const room::ExamBrief& brief) {
    const Exam& exam = *state.exams().find(brief.id);
    const Establishment* hospital = state.directory().establishment(brief.hospital);
    Json texts = Json::array();
    for (const Report& report : exam.reports) texts.push_back(report.text);
    Json held = Json::array();
    for (const Report& report : exam.held_texts) held.push_back(report.text);
    rows.push_back({{"exam", exam_number(state.directory(), exam.id)},
                    {"kind", "local_exam"},
                    {"urgency", name_of(exam.urgency)},
                    {"state", name_of(brief.state)},
                    {"establishment", hospital ? hospital->name : ""},
                    {"placer_order", exam.request.key.number},
                    {"reports", texts},
                    {"held_texts", held}});
  });
  return rows;
}

/// @return False if there is none.
bool print_local_exams(const Globals& globals, const std::filesystem::path& data_dir) {
  const std::string work = local_work_text(data_dir);
  if (work.empty()) return false;
  std::cerr << "vigie: leave in place " << work << ". The node hands them over by itself\n";
  const auto exams = local_exams_in(settings::local_room_dir(data_dir));
  if (!exams) return complain(exams.error()), true;
  for (const Json& row : *exams) {
    std::string text = "local exam";
    for (const char* key : {"exam", "urgency", "state", "establishment", "placer_order"})
      text += ' ' + row.value(key, "");
    for (const Json& report : row.at("reports")) text += '\n' + report.get<std::string>() + '\n';
    for (const Json& held : row.at("held_texts"))
      text += "\nheld, not sent:\n" + held.get<std::string>() + '\n';
    tell(globals, row, text);
  }
  return !exams->empty();
}

int print_stored_reports(const Globals& globals, const std::string& dir) {
  const auto folder = journal_folder(dir);
  const bool has_local = print_local_exams(globals, folder ? *folder : std::filesystem::path(dir));
  const auto journal = open_journal_folder(dir);
  if (!journal) return complain(journal.error());
  const auto value = (*journal)->value(codec::stored_reports_key);
  if (!value) return complain(value.error());
  const codec::DecodedStoredReports unforwarded = codec::decode_stored_reports(value->value_or(""));
  for (const FileReport& stored : unforwarded.reports) print_report(globals, stored);
  if (!unforwarded.unreadable.empty()) {
    const std::string bytes = std::to_string(unforwarded.unreadable.size());
    return damaged(globals,
                   {Errc::corrupt, "stored reports: " + bytes + " bytes cannot be decoded"});
  }
  if (unforwarded.reports.empty() && !has_local && !globals.json)
    tell(globals, {}, "no reports are stored only on this disk");
  return Exit::ok;
}

}  // namespace

void add_kept(CLI::App& journal_command, Globals& globals, int& code) {
  auto* subcommand = journal_command.add_subcommand(
      "kept", "print the signed reports and local exams that this node has not yet forwarded");
  auto* dir = set_handler(*subcommand, globals, code, print_stored_reports);
  add_required(*subcommand, "DIR", *dir, data_dir_help);
}

std::string local_work_text(const std::filesystem::path& data_dir) {
  using Files = std::filesystem::directory_iterator;
  const auto beside = settings::local_dir(data_dir), room = settings::local_room_dir(data_dir);
  std::error_code error;
  const auto messages = std::distance(Files(beside / stored_messages_folder, error), Files());
  if (messages == 0 && !std::filesystem::exists(room, error)) return {};
  const auto exams = local_exams_in(room);
  return "the exams and HL7 messages in " + beside.string() +
         " (exams: " + (exams ? std::to_string(exams->size()) : "unknown") +
         ", messages: " + std::to_string(messages) + ')';
}

}  // namespace vigie::cli
