// What the delivery actor is started with.
#pragma once

#include "messages/types/base/ids.hpp"
#include "messages/types/node/intake.hpp"
#include "messages/types/node/report_sender.hpp"

namespace vigie::actors {

struct DeliverySetup {
  SiteId site;  ///< this centre
  /// Both must outlive the actor.
  Intake* intake = nullptr;
  ReportSender* sender = nullptr;
  bool has_feeds = true;
};

}  // namespace vigie::actors
