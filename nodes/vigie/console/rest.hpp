// What was typed after a word, taken piece by piece; and what the pieces may name.
#pragma once

#include <sstream>
#include <string>
#include <vector>

#include "messages/types/exam.hpp"
#include "messages/types/roster.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {

/// The first piece that is missing or unknown is told by wrong(); what is taken after it is empty.
class Rest {
 public:
  /// @param place Its directory must be known.
  /// @param roster As it stands; only for shift().
  Rest(const std::string& text, const Place& place, const std::vector<Shift>& roster)
      : in_(text), place_(place), roster_(roster) {}

  Rest with_text(const std::string& text) const { return {text, place_, roster_}; }

  std::string word();
  std::string line();
  /// As it is written: "04 92 00 11 22".
  std::string phone();
  ExamId exam();
  std::string reason();
  /// By id, or by as many words as the name has.
  PersonId person();
  /// Takes `mark` if it comes next.
  bool skip(char mark);
  SiteId site();
  std::uint16_t number();
  bool is_degraded();
  const Establishment* establishment();
  /// Its code in the catalogue; what was typed where it has none.
  std::string protocol(const std::string& typed) const;
  /// The one of the roster that LECTEUR, or LECTEUR@QUAND, has: under way or to come. QUAND is a
  /// part of when it begins: "2026-11-23", "18:00".
  Shift shift();
  /// "[2026-11-23] 18:00-08:00": of `shift`, whose day it is unless another one is named, and in
  /// the time of its centre.
  void hours(Shift& shift);

  /// The exam's number, to be told.
  std::string named(ExamId exam) const { return place_.exam(exam); }

  /// In words for whoever typed it; empty: nothing is.
  const std::string& wrong() const { return wrong_; }
  void complain(const std::string& what) {
    if (wrong_.empty()) wrong_ = what;
  }
  /// Other words do it, which `what` says: how this one is typed helps nobody.
  void redirect(const std::string& what) {
    is_redirected_ |= wrong_.empty();
    complain(what);
  }
  bool is_redirected() const { return is_redirected_; }

 private:
  /// What is left, word by word; it stays there.
  std::vector<std::string> words_ahead();
  PersonId take(const Name& name);

  std::istringstream in_;
  const Place& place_;
  const std::vector<Shift>& roster_;
  std::string wrong_;
  bool is_redirected_ = false;
};

}  // namespace vigie::cli
