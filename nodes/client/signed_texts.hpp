// A Reader's texts that no centre has accepted, in a folder of the workstation.
//
//   REPORT.signed   a client frame with the command, from before it is sent until it is answered
//   EXAM.unsent     the plain text, after a refusal and until another text is accepted
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie::client {

/// A failed write is ignored: a full disk must not keep a report from its hospital.
class SignedTexts {
 public:
  /// @param parent Empty: the user's state folder. @errors io_error, bad_configuration.
  static Result<SignedTexts> open(std::filesystem::path parent, const PublicKey& key,
                                  PersonId person);

  /// @errors corrupt: names the file.
  Result<std::vector<Command>> unanswered() const;
  std::string unsent(ExamId exam) const;

  // Each takes a command for which is_report() holds.
  void on_signed(const Command& command) const;
  void on_accepted(const Command& command) const;
  void on_refused(const Command& command) const;

 private:
  std::filesystem::path path_of(ReportId report) const;
  std::filesystem::path path_of(ExamId exam) const;

  std::filesystem::path folder_;
};

}  // namespace vigie::client
