#include "nodes/client/signed_texts.hpp"

#include <sodium.h>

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

const std::string& signed_text(const Command& command) {
  if (const auto* sign = std::get_if<Sign>(&command)) return sign->text;
  if (const auto* revise = std::get_if<ReviseReport>(&command)) return revise->text;
  return std::get<Preliminary>(command).text;
}

}  // namespace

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

std::filesystem::path SignedTexts::path_of(ReportId report) const {
  return folder_ / (std::to_string(report.value) + ".signed");
}

std::filesystem::path SignedTexts::path_of(ExamId exam) const {
  return folder_ / (std::to_string(exam.value) + ".unsent");
}

Result<std::vector<Command>> SignedTexts::unanswered() const {
  std::vector<Command> commands;
  for (const auto& path : files::list(folder_)) {
    if (path.extension() != ".signed") continue;
    const auto frame = codec::decode_client(files::read(path).value_or(""));
    const auto* request =
        frame && !frame->empty() ? std::get_if<ClientRequest>(&frame->front()) : nullptr;
    if (!request || !is_report(request->command)) {
      return Error{Errc::corrupt, path.string() +
                                      ": this signed text cannot be read; check its "
                                      "exam's report, then move the file away"};
    }
    commands.push_back(request->command);
  }
  return commands;
}

std::string SignedTexts::unsent(ExamId exam) const {
  return files::read(path_of(exam)).value_or("");
}

void SignedTexts::on_signed(const Command& command) const {
  (void)files::replace(path_of(report_in(command)),
                       codec::encode_client({ClientRequest{{}, {}, {}, {}, command}}));
}

void SignedTexts::on_accepted(const Command& command) const {
  (void)files::remove(path_of(exam_of(command)));
  (void)files::remove(path_of(report_in(command)));
}

void SignedTexts::on_refused(const Command& command) const {
  if (!files::replace(path_of(exam_of(command)), signed_text(command))) return;
  (void)files::remove(path_of(report_in(command)));
}

}  // namespace vigie::client
