#include "nodes/client/signed_texts.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "messages/codec/client_codec.hpp"
#include "storage/files/files.hpp"

namespace vigie::client {
namespace {

std::filesystem::path user_state_folder() {
  const char* state = std::getenv("XDG_STATE_HOME");
  if (state && *state != 0) return std::filesystem::path(state) / "vigie";
  const char* home = std::getenv("HOME");
  return home && *home != 0 ? std::filesystem::path(home) / ".local/state/vigie" : "";
}

std::string frame_of_text(const Command& command) {
  return codec::encode_client({ClientRequest{{}, {}, {}, {}, command}});
}

std::optional<Command> text_in_frame(const std::string& bytes) {
  const auto frame = codec::decode_client(bytes);
  const auto* request =
      frame && !frame->empty() ? std::get_if<ClientRequest>(&frame->front()) : nullptr;
  return request && is_report(request->command) ? std::optional(request->command) : std::nullopt;
}

}  // namespace

const std::string& signed_text(const Command& command) {
  if (const auto* sign = std::get_if<Sign>(&command)) return sign->text;
  if (const auto* revise = std::get_if<ReviseReport>(&command)) return revise->text;
  return std::get<Preliminary>(command).text;
}

Result<SignedTexts> SignedTexts::open(std::filesystem::path parent, const PublicKey& key,
                                      PersonId person) {
  if (parent.empty()) parent = user_state_folder();
  if (parent.empty()) {
    return Error{Errc::bad_configuration, "no folder for signed texts: set XDG_STATE_HOME or HOME"};
  }
  std::array<char, 17> name{};
  sodium_bin2hex(name.data(), name.size(), key.data(), name.size() / 2);
  SignedTexts texts;
  texts.folder_ =
      parent / (std::string("reader-") + name.data() + "-" + std::to_string(person.value));
  auto usable = files::make_private_folder(texts.folder_);
  if (usable) usable = files::replace(texts.folder_ / "format", "1\n", {.has_other_writers = true});
  if (!usable) return usable.error();
  return texts;
}

std::filesystem::path SignedTexts::path_of(ReportId report, const char* suffix) const {
  return folder_ / (std::to_string(report.value) + suffix);
}

std::filesystem::path SignedTexts::path_of(ExamId exam) const {
  return folder_ / (std::to_string(exam.value) + ".unsent");
}

Result<std::vector<Command>> SignedTexts::unanswered() const {
  std::vector<Command> commands;
  std::vector<std::pair<std::filesystem::file_time_type, std::filesystem::path>> by_age;
  for (const auto& path : files::list(folder_)) {
    std::error_code unreadable;  // it is reported below
    if (path.extension() == ".signed") by_age.emplace_back(last_write_time(path, unreadable), path);
  }
  std::ranges::sort(by_age);
  for (const auto& [written_at, path] : by_age) {
    const auto command = text_in_frame(files::read(path).value_or(""));
    if (!command) {
      return Error{Errc::corrupt, path.string() +
                                      ": this signed text cannot be read; check its "
                                      "exam's report, then move the file away"};
    }
    commands.push_back(*command);
  }
  return commands;
}

std::string SignedTexts::unsent(ExamId exam) const {
  return files::read(path_of(exam)).value_or("");
}

void SignedTexts::remove_unsent(ExamId exam) const { (void)files::remove(path_of(exam)); }

std::vector<std::pair<Command, std::string>> SignedTexts::notices() const {
  std::vector<std::pair<Command, std::string>> notices;
  for (const auto& path : files::list(folder_)) {
    if (path.extension() != ".notice") continue;
    const std::string content = files::read(path).value_or("");
    const std::size_t end = content.find('\n');
    if (auto text = text_in_frame(content.substr(end + 1)))
      notices.emplace_back(std::move(*text), content.substr(0, end));
  }
  return notices;
}

void SignedTexts::save_notice(const Command& command, std::string said) const {
  std::ranges::replace(said, '\n', ' ');
  (void)files::replace(path_of(report_in(command), ".notice"),
                       said + '\n' + frame_of_text(command));
}

void SignedTexts::remove_notice(ReportId report) const {
  (void)files::remove(path_of(report, ".notice"));
}

void SignedTexts::on_signed(const Command& command) const {
  (void)files::replace(path_of(report_in(command)), frame_of_text(command));
}

void SignedTexts::on_accepted(const Command& command) const {
  remove_unsent(exam_of(command));
  (void)files::remove(path_of(report_in(command)));
}

void SignedTexts::on_refused(const Command& command) const {
  if (!files::replace(path_of(exam_of(command)), signed_text(command))) return;
  (void)files::remove(path_of(report_in(command)));
}

}  // namespace vigie::client
