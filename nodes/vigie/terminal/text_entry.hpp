// The state machine for entering a report: the text starts after a command, ends with a line ".",
// is read back, and is sent on confirmation. An unsent or refused text stays as the exam's draft.
// It does no I/O: it takes input, and prints and saves through callbacks.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace vigie::cli {

/// What is shown of a text before it is sent, and what stands in its way.
struct Review {
  struct Doubt {
    std::string code, text;
    bool operator==(const Doubt&) const = default;
  };
  std::string text;           ///< as the hospital will read it
  bool is_respelled = false;  ///< some characters are written otherwise in `text`
  std::string refusal;        ///< why it cannot be sent; empty: it can
  std::string change;         ///< of the order: `vu` must come first; empty: none waits
  std::vector<std::string> notes;
  std::vector<Doubt> doubts;  ///< `oui` is not enough, it takes `confirmer`
  bool operator==(const Review&) const = default;
};

/// What a text is for, and who takes it. It stays what it was when the text was begun, whatever
/// becomes of the exam.
struct Errand {
  std::string exam;  ///< its number: what is not sent is kept under it
  std::string what;  ///< "compte rendu final de LYS-7K2Q"
  /// `told` hears whether the text was taken.
  std::function<void(const std::string& text, std::function<void(bool done)> told)> send;
  std::string critical{};  ///< code of a critical result; empty: it is none
  /// What is typed to go on with it: "signer" as long as the exam is in hand, "rectifier LYS-7K2Q".
  std::string word{};
  /// Called when the text is shown and again when it is confirmed; null: it is shown as it is.
  std::function<Review(const std::string& text)> review{};
  /// Answers Review::change.
  std::function<void()> acknowledge{};
  /// Fetches what review() needs. `prepared` gets the text to start from, which may be empty.
  using Prepared = std::function<void(const std::string& start)>;
  std::function<void(const Prepared& prepared)> prepare{};
  bool drops_critical = false;  ///< a correction that removes its report's critical mark
  std::uint64_t basis = 0;      ///< index of the text under review that it replaces; 0: none
  bool ignores_draft = false;   ///< it starts from prepare()'s text even if a draft is stored
};

/// What somebody wrote and no centre is known to have.
struct Draft {
  std::string what;  ///< as it was begun
  std::string text;
  std::string critical;     ///< as in Errand
  std::string word;         ///< as in Errand
  std::uint64_t basis = 0;  ///< as in Errand; not saved, so a restart raises a doubt
};
using Drafts = std::map<std::string, Draft>;  ///< by exam

class TextEntry {
 public:
  using Print = std::function<void(const std::string& text)>;
  /// Keeps them beyond this desk. @return false: it cannot
  using Save = std::function<bool(const Drafts& drafts)>;

  /// @param confirms Shown back and confirmed; else (a pipe) a text is sent when it ends.
  /// @param kept Of a desk before this one.
  TextEntry(bool confirms, Print print, Drafts kept = {}, Save save = {})
      : confirms_(confirms),
        print_(std::move(print)),
        save_(std::move(save)),
        is_saved_(!kept.empty()),
        stored_(std::move(kept)) {}

  /// What was set aside, or is of a desk before this one.
  const Drafts& kept() const { return stored_; }
  /// Says that a text is kept for `exam`, if one is, and how to go on with it.
  void print_saved_draft(const std::string& exam) const;

  /// @param begun What stands behind the word already. In a pipe it is the whole text.
  /// @param pasted Lines that follow it at once.
  void begin(Errand errand, const std::string& begun, const std::string& pasted = {});
  /// The whole text, of a file.
  void begin_whole(Errand errand, const std::string& text);

  /// What is typed belongs to the text, or is an answer about it: no word of the desk.
  bool is_open() const { return stage_ != Stage::none; }
  bool is_gathering() const { return stage_ == Stage::gathering; }
  std::string prompt() const;  ///< while it is open

  /// A typed line, without its end. @return true: they want to edit text()
  bool take(const std::string& line);
  /// Lines that end nothing, whatever is in them.
  void paste(const std::string& lines);
  /// There are no more lines.
  void finish();
  /// As it came out of an editor.
  void replace(const std::string& text);
  /// Kept, not sent: the desk's words are words again.
  void put_aside();
  /// The desk closes: what was begun and not sent is shown, so that it can be had from the screen.
  /// Answers may still come.
  void leave();
  /// A centre has that text of that exam, though its answer is still to come, or came to nobody.
  void taken(const std::string& exam, const std::string& text);
  /// Other words go on with what is on its way for `exam`, should it be refused.
  void is_resumed_by(const std::string& exam, const std::string& word);

  const std::string& text() const { return text_; }
  /// Code of the critical result that is kept for `exam`; empty: none is.
  std::string kept_critical(const std::string& exam) const;

 private:
  enum class Stage { none, gathering, asking };

  /// Why it cannot be sent; empty: it can.
  std::string fault() const;
  Review review() const;
  void show();
  /// `oui` or `confirmer`: sends the text if nothing has changed since it was shown.
  void confirm(bool overrides_doubts);
  void start_over();
  void prepare();
  void prepared(const std::string& start);
  void send();
  void add(const std::string& lines);
  /// Goes on with what is kept for the exam, or is on its way. @return false: there is nothing
  bool resumes();
  /// What is to be kept of text_, and of what was kept for its exam before.
  Draft to_keep() const;
  void answered(std::uint64_t number, bool done);
  /// Asked twice: nobody has it then.
  void throw_away(bool is_certain);
  void save();
  const char* draft_location() const;

  bool confirms_;
  Print print_;
  Save save_;
  bool is_saved_;  ///< all that is kept here
  Stage stage_ = Stage::none;
  Errand errand_;
  std::string text_;
  std::uint64_t basis_ = 0;  ///< of text_; a resumed draft keeps its own
  Review shown_;
  std::uint64_t errands_ = 0;  ///< begun so far: tells a late prepared() from a current one
  bool has_lines_ = false;     ///< what is added is a line after those of text_
  bool is_resumed_ = false;    ///< text_ was kept for its exam, and takes the place of that
  bool has_left_ = false;
  bool is_unwanted_ = false;  ///< they were asked whether it is to be thrown away
  Drafts stored_;             ///< set aside
  struct Sent {
    std::string exam;
    Draft draft;
  };
  std::map<std::uint64_t, Sent> sent_;  ///< and not answered, in order
  std::uint64_t last_sent_ = 0;
};

}  // namespace vigie::cli
