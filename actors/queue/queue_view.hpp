// What an observer of the waiting room is sent (Desk::all in the protocol): every event, or those
// of one hospital's exams. The view is the open exams with their states, without cards. Pure.
#pragma once

#include <absl/container/btree_map.h>

#include "actors/core/subscription/role_view.hpp"

namespace vigie::actors {

class QueueView final : public subscription::RoleView {
 public:
  static bool wants(const Event&) { return true; }

  bool carries(const Event& event) const override { return wants(event); }
  subscription::Replacement update(const Event& event) override;
  void clear() override { exams_.clear(); }
  void show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const override;

 private:
  struct OpenExam {
    ExamState state;
    Urgency urgency;
    EstablishmentId hospital;
    Epoch epoch;
  };
  absl::btree_map<ExamId, OpenExam> exams_;
};

}  // namespace vigie::actors
