// A console's input: one-line commands and multi-line reports. At a terminal it uses a line editor
// and reads reports back for confirmation; from a pipe it takes the input as it comes.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "messages/types/base/result.hpp"
#include "nodes/vigie/terminal/draft_file.hpp"
#include "nodes/vigie/terminal/terminal.hpp"
#include "nodes/vigie/terminal/text_entry.hpp"

namespace vigie::cli {

class Editor;

/// UTF-8, without a byte-order mark, lines ended by '\n' alone.
/// @errors not_found, io_error; bad_value: another encoding. All in words for whoever named it.
Result<std::string> text_in_file(const std::string& file);

class ConsoleInput {
 public:
  /// What it needs of its desk.
  struct Callbacks {
    std::string name;                                         ///< of whoever sits there
    std::function<void(const std::string& line)> word;        ///< does what a line says
    std::function<bool(const std::string& word)> takes_text;  ///< of many lines
    std::function<void(const std::string& text)> print;       ///< to whoever types
    std::function<std::set<std::string>()> words;             ///< that it knows
    std::string texts;                                        ///< DraftFile's name
  };

  /// @param may_edit False: programs type, or several people at once.
  ConsoleInput(bool may_edit, Callbacks callbacks);
  ~ConsoleInput();

  /// Does what was typed since.
  void poll();
  /// There is no more time to end the line: what stands there of a text is kept with it. At a
  /// terminal nothing is sent by that.
  void take_last();
  /// There is no more to come.
  bool has_ended() const { return has_ended_; }
  /// Somebody sits there and reads what they are asked.
  bool is_interactive() const { return is_interactive_; }
  /// They have a text open in an editor.
  bool is_editing() const { return editor_ != nullptr; }
  /// What follows the word that is being done is a text, in `begun` as far as it was typed.
  void write(Errand errand, const std::string& begun);
  /// The report being typed, and the drafts.
  TextEntry& entry() { return writing_; }
  /// An exam's number was shown: Tab completes it.
  void note(const std::string& number);
  /// The terminal is as it was; a text that was not sent is told.
  void close();

 private:
  void ask();
  void take(const Typed& typed);
  void take_line(const std::string& line);
  void take_paste(const Typed& typed);
  void read_pipe();
  void edit();
  void poll_editor();

  Callbacks callbacks_;
  std::unique_ptr<Terminal> terminal_;
  bool is_interactive_;
  DraftFile drafts_;
  TextEntry writing_;
  std::unique_ptr<Editor> editor_;
  std::optional<Typed> pasted_;  ///< behind the word that is being done
  std::set<std::string> numbers_;
  bool has_ended_ = false;
  bool is_spoiled_ = false;  ///< a sign of the line before the person was not taken
};

}  // namespace vigie::cli
