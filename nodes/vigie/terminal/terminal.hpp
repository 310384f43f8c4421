// The interactive terminal: libedit edits the line, and output is printed above it. No call blocks;
// the console's loop polls for input.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/terminal/keystrokes.hpp"

struct editline;  // libedit's
struct history;

namespace vigie::cli {

/// What was done at a terminal.
struct Typed {
  enum class Kind {
    line,       ///< `line`, and Enter
    paste,      ///< `pasted`, of several lines or very long, behind `line`, which was typed
    interrupt,  ///< Ctrl-C on an empty line
    end,        ///< Ctrl-D on an empty line
    foreign,    ///< a byte that is no UTF-8; nothing of it was taken
    gone        ///< there is no terminal any more
  };
  Kind kind = Kind::line;
  std::string line{}, pasted{};
};

class Terminal {
 public:
  using Complete = std::function<Completion(const std::string& before)>;

  /// One at a time. @return nullptr: standard input and output are none on which a line can be
  /// edited.
  static std::unique_ptr<Terminal> open(Complete complete);
  /// Leaves it as it was.
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  /// What was typed since, if it is something whole.
  std::optional<Typed> typed();
  /// @param is_text Lines of a text: no completion, no history.
  void ask(const std::string& prompt, bool is_text);
  /// What stands in the line, without Enter yet.
  std::string line() const { return before() + after(); }
  /// What stands in the line from now on.
  void fill(const std::string& line);
  /// Prints it above the line.
  void print(const std::string& text);

  /// Another program has the terminal until resume(). What is said meanwhile is printed then; a
  /// bell rings at once.
  void lend();
  void resume();

 private:
  explicit Terminal(Complete complete);
  static char* prompt_of(editline* line);
  static int next_key(editline* line, wchar_t* key);

  void set_up();
  void read();
  std::optional<Typed> act(const Keystroke& stroke);
  std::optional<Typed> act(wchar_t key);
  void feed(wchar_t key);
  void redraw();
  void insert(const std::string& text);
  void complete();
  std::string take_line();
  std::string before() const;
  std::string after() const;

  Complete complete_;
  editline* line_ = nullptr;
  struct history* history_ = nullptr;
  std::string prompt_ = "> ";
  bool is_text_ = false;
  bool is_lent_ = false;
  bool is_gone_ = false;
  std::string above_;  ///< to be printed before the prompt is
  wchar_t key_ = 0;    ///< that the line editor is to take; 0: none
  KeystrokeDecoder strokes_;
  std::deque<Keystroke> waiting_;
  std::chrono::steady_clock::time_point last_input_at_;
  int columns_ = 0, rows_ = 0;
};

}  // namespace vigie::cli
