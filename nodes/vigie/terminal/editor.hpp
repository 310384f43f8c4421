// Runs the user's editor on a text while the console keeps running.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <memory>
#include <optional>
#include <string>

#include "messages/types/result.hpp"

namespace vigie::cli {

class Editor {
 public:
  /// Opens $VISUAL, or $EDITOR, or the machine's, with `text`, in a file that only they can read.
  /// @errors io_error: there is no place for the file, or nothing can be started.
  static Result<std::unique_ptr<Editor>> open(const std::string& text);
  /// Ends it if it is still there, and removes the file.
  ~Editor();
  Editor(const Editor&) = delete;
  Editor& operator=(const Editor&) = delete;

  /// What it leaves once it is closed; until then nothing.
  /// @errors not_found: there is no editor. io_error: it failed, the text is what it was.
  std::optional<Result<std::string>> closed();

 private:
  Editor() = default;

  std::string file_;
  pid_t process_ = 0;
  struct sigaction interrupt_ {};  ///< what Ctrl-C did before
};

}  // namespace vigie::cli
