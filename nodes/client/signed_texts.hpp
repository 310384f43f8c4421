// A Reader's texts that no centre has accepted, in a folder of the workstation.
//
//   REPORT.signed   a client frame with the command, from before it is sent until the room answers
//   EXAM.unsent     the plain text, after a refusal and until another text is accepted
//   REPORT.notice   a line with the exam and the refusal, then that frame, until it is fetched
#pragma once

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie::client {

/// A failed write is ignored: a full disk must not keep a report from its hospital.
class SignedTexts {
 public:
  /// @param parent Empty: the user's state folder. @errors io_error, bad_configuration.
  static Result<SignedTexts> open(std::filesystem::path parent, const PublicKey& key,
                                  PersonId person);

  /// Oldest first. @errors corrupt: names the file.
  Result<std::vector<Command>> unanswered() const;
  std::string unsent(ExamId exam) const;
  void remove_unsent(ExamId exam) const;
  std::vector<std::pair<Command, std::string>> notices() const;
  void remove_notice(ReportId report) const;

  // Each takes a command for which is_report() holds.
  void on_signed(const Command& command) const;
  void on_accepted(const Command& command) const;
  void on_refused(const Command& command) const;
  void save_notice(const Command& command, std::string said) const;

 private:
  std::filesystem::path path_of(ReportId report, const char* suffix = ".signed") const;
  std::filesystem::path path_of(ExamId exam) const;

  std::filesystem::path folder_;
};

const std::string& signed_text(const Command& command);

}  // namespace vigie::client
