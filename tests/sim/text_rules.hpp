// I31, from level 12 on: every signed text is delivered, superseded by a text whose author was
// shown it, or waited on by a named person; and every critical mark reaches the exam.
//
// Commands and imported records say what was signed. The checker then looks for those words in the
// exam's family after every entry, without the room's predicates. I27 to I30 follow a report or an
// instruction from there to the hospital.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "tests/sim/ledger_rules.hpp"

namespace vigie::sim {

/// The lines that doctors wrote, without the room's headings.
std::set<std::string> written_lines(const std::string& text);
/// The proposal with its text as a room must store it (T75): a line of typed_heading() is quoted.
Proposal with_quoted_headings(Proposal proposal);
/// A doctor's line that looks like a region's heading, or like the notice of an incomplete report.
std::string typed_heading(bool is_notice, const std::string& words);
/// The timelines of an exam and its children, as "index:event/person".
std::string family_history(const room::State& state, ExamId id);

class TextRules {
 public:
  using Entry = LedgerRules::Entry;

  /// @param counts By SafetyCase.
  TextRules(Findings& findings, std::span<std::uint64_t> counts)
      : findings_(findings), counts_(counts) {}

  /// For every entry of a room, from its first. @param parents The exams that it concerns.
  void check(const Entry& entry, SessionId session, std::set<ExamId> parents);

 private:
  enum class Place : std::uint8_t {
    nowhere,
    late,
    held,
    unread,
    outdated,
    current_report,
    finished
  };
  /// One line of a signed text. Only a region and a submitted text are followed once they are sent.
  struct Line {
    ExamId reading;
    PersonId author;
    std::string words;
    LogIndex since;
    bool is_submitted = false, is_region = false;
    ExamId imported_from = {};
    Place place = Place::nowhere;
  };
  /// The text in a command that the room did not refuse outright.
  struct SentText {
    ExamId reading;
    Report report;
    LogIndex seen = {}, countersigns = {};
    bool is_returned = false;     ///< the reply asks its author to look at it again
    bool may_be_ignored = false;  ///< it was forwarded, and the room has no use for it
  };
  /// What an entry did to one family.
  struct Step {
    const Entry& entry;
    ExamId parent;
    const room::Session* sender = nullptr;  ///< set if the command names this family
    const SentText* sent = nullptr;
    const Exam* imported = nullptr;  ///< the parent's record in the local room

    LogIndex index() const { return entry.state.scalars().index; }
    const Exam* find(ExamId id) const { return entry.state.exams().find(id); }
    /// A person's successful command about this family.
    template <class C>
    const C* done() const {
      return sender && entry.answer.code == Errc::ok ? std::get_if<C>(&entry.command) : nullptr;
    }
    bool closes(TaskKind task) const {
      return done<CloseTask>() && done<CloseTask>()->task == task;
    }
  };
  struct Family {
    std::vector<Line> lines;
    std::vector<CriticalMark> marks;  ///< that the hospital does not know yet
    std::set<std::string> known_words;
    std::set<std::tuple<ExamId, PersonId, std::string>> imported_lines;
    std::set<std::pair<std::string, Bits128>> known_marks;
  };
  struct RoomTexts {
    LogIndex index;
    std::map<ExamId, Family> families;
  };

  // signed_texts.cpp: what must be followed.
  static std::optional<SentText> text_in(const Entry& entry, const room::Session* sender);
  static void add_sent_lines(const Step& step, Family& family);
  void add_imported_lines(const Step& step, const std::vector<Exam>& local, Family& family);
  void count_text(const Step& step);

  // text_rules.cpp
  void check_imports(const Entry& entry, RoomTexts& known);
  static bool is_superseded(const Step& step, const Line& line);
  static bool is_dealt_with(const Step& step, const Line& line);
  static Place waiting_place(const Step& step, Line& line);
  static Place place_of(const Step& step, Line& line);
  void release_lines(const Step& step, Family& family);
  void check_lines(const Step& step, Family& family);

  // mark_rules.cpp
  static bool settles(const Step& step, const CriticalMark& mark, LogIndex oldest);
  void expect_mark(const Step& step, CriticalMark mark, Family& family);
  void check_marks(const Step& step, Family& family);

  void fail(const Step& step, const std::string& what);
  void count(SafetyCase what, bool happened) {
    counts_[static_cast<std::size_t>(what)] += happened;
  }

  Findings& findings_;
  std::span<std::uint64_t> counts_;
  std::map<const room::State*, RoomTexts> rooms_;
};

}  // namespace vigie::sim
