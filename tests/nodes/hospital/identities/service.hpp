// Two hospitals, an AI engine and a PACS gateway in front of the real intake and waiting room.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "tests/nodes/hospital/hospital_line.hpp"
#include "tests/nodes/hospital/identities/oracle.hpp"

namespace vigie::identities {

class Service {
 public:
  Service();

  /// A prior is proposed to every exam of the first hospital, unless it refers to one.
  void deliver(const Message& message);
  /// Stops early where the room wants a person to look first.
  void advance(int order, Progress progress);
  /// nullptr: its order has not arrived, or was refused.
  const Exam* exam(int order) const;
  Outcome outcome(Route fact, int order) const;
  /// See Outcome::listed.
  bool has_alerted() const;
  room::test::Night& night() { return line_.night; }

 private:
  std::string header(const Message& message, const std::string& sender, const std::string& type);
  void send_order(const Message& message);
  void submit_form(const Message& message);
  void send_result(const Message& message);
  void note_study(const Message& message);

  orders::Hospital line_;
  hl7::Feed engine_feed_;
  std::shared_ptr<const Directory> directory_;
  std::map<int, ExamId> exams_;
  int sent_ = 0;
};

}  // namespace vigie::identities
