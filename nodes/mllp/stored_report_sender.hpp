// While the centre is cut off, sends the reports that wait on its disk (rule 0) to their hospitals
// as preliminary. They are in no ledger: a restarted node sends them again with the same MSH-10.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "actors/core/delivery/ledger.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "messages/types/node/time_scale.hpp"
#include "nodes/hospital/inbox.hpp"

namespace vigie::door {

/// On the listener's thread. The references must outlive it.
class StoredReportSender {
 public:
  StoredReportSender(LocalRoomPort& local, ExamLookup& shared, ReportSender& sender,
                     std::shared_ptr<hospital::Inbox> inbox)
      : local_(local), shared_(shared), sender_(sender), inbox_(std::move(inbox)) {}

  /// Once a second. A report that has reached the shared room is withdrawn if it still waits here,
  /// so that it does not arrive after its final version.
  void update(const std::shared_ptr<const Directory>& directory, const TimeScale& dates);

 private:
  using Jobs = std::vector<std::shared_ptr<const DeliveryJob>>;
  void send_only(const Jobs& jobs);

  LocalRoomPort& local_;
  ExamLookup& shared_;
  ReportSender& sender_;
  std::shared_ptr<hospital::Inbox> inbox_;
  std::map<delivery::DeliveryKey, ReportId> sent_;
};

}  // namespace vigie::door
