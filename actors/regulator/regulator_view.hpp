// What a regulator is sent: the events of requests, protocols, tasks, messages and studies. The
// view is the exams that wait for regulation, each with its card. Pure.
#pragma once

#include <map>

#include "actors/core/subscription/role_view.hpp"

namespace vigie::actors {

class RegulatorView final : public subscription::RoleView {
 public:
  static bool wants(const Event& event);

  bool carries(const Event& event) const override { return wants(event); }
  void update(const Event& event) override;
  void clear() override { exams_.clear(); }
  void show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const override;

 private:
  std::map<ExamId, Event> exams_;  ///< the latest event, with the latest card
};

}  // namespace vigie::actors
