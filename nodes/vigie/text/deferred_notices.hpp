// Notices that wait until a reader is between two exams: an opinion has arrived, a signed report
// has news, the roster excludes the reader, or an exam was lost with a console or a connection. The
// class does no I/O: it queries and prints through callbacks.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/vigie/text/typed_query.hpp"

namespace vigie::cli {

class DeferredNotices {
 public:
  struct Callbacks {
    /// `then` hears the reply, if there is one.
    std::function<void(QueryKind, const std::string& argument, OnReply<Json> then)> ask;
    std::function<void(const std::string& op, const Json& row, const std::string& text)> emit;
    std::string name;  ///< whose desk it is, as the directory has them
    PersonId person;
    /// A centre keeps their signed report of that exam, which is on its way.
    std::function<bool(const std::string& exam)> is_kept;
    /// Prints the unread messages of an exam.
    OnReply<replies::ExamDetail> show_messages = {};
  };
  explicit DeferredNotices(Callbacks callbacks) : callbacks_(std::move(callbacks)) {}

  /// Exams by their numbers. A colleague was asked something about it.
  void asked(const std::string& exam) { awaited_.insert(exam); }
  bool awaits(const std::string& exam) const { return awaited_.contains(exam); }
  /// Which of its readings once more are done. Each is told once.
  void query_readings(const std::string& exam);
  /// Everything. To be called while nothing is in hand.
  void refresh();
  void query_tasks();  ///< prints each once
  /// What is theirs to do, told before or not.
  void list_tasks();
  /// What they had in hand and lost without a word of theirs, and nobody has signed since.
  void query_lost_exams();
  /// What they read, by what a centre knows that is cut off: this console was not there. Told once.
  void query_current_exam();
  /// Exams that they had in hand, each under its epoch: a report of it is signed under the same.
  void hold(const std::string& exam, const Epoch& epoch) { held_[exam] = epoch; }
  void let_go(const std::string& exam) { held_.erase(exam); }
  Epoch held(const std::string& exam) const;
  /// The only one of them; empty: there is none, or several.
  std::string only_held() const { return held_.size() == 1 ? held_.begin()->first : std::string(); }
  /// The room said so already.
  void set_off_roster(bool keeps_out) { is_off_roster_ = keeps_out; }

  /// Prints once that another reader has read the exam too, because a centre was cut off.
  void query_second_reading(const std::string& exam);

 private:
  template <class Reply>
  void ask(const std::string& argument, OnReply<Reply> then) {
    callbacks_.ask(query_kind<Reply>, argument, read_then(std::move(then)));
  }
  void print_second_reading(const replies::ExamDetail& exam);
  /// @param all The readings once more of `exam`, `child` among them.
  void print_reading_started(const std::string& exam, const std::vector<std::string>& all,
                             const replies::ExamDetail& child);
  void ask_for_tasks(bool is_asked);
  /// @param mine The reply to that filter, for the exams that a colleague has signed.
  void print_tasks(const replies::ExamList& reply, const replies::ExamList& mine, bool is_asked);
  void print_late_reports(const replies::ExamDetail& exam);
  void query_late_reports(const std::vector<replies::ExamRow>& rows);
  void print_roster(const replies::ShiftList& reply);
  void print_current_exam(const replies::ExamDetail& exam);

  Callbacks callbacks_;
  std::map<std::string, Epoch> held_;
  std::set<std::string> awaited_;
  /// Their reports that lay beside an exam, by its number.
  std::map<std::string, std::set<ReportId>> beside_;
  std::set<std::string> printed_;  ///< readings that are done, tasks
  bool is_off_roster_ = false;
};

}  // namespace vigie::cli
