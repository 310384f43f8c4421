// Turns delivery jobs into HL7 messages, and hands each to its feed's client. Runs on the loop.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "nodes/hospital/hospital_clocks.hpp"
#include "nodes/mllp/mllp_client.hpp"
#include "nodes/mllp/mllp_door.hpp"
#include "nodes/mllp/pdf_queue.hpp"

namespace vigie::door {

class Outbound {
 public:
  Outbound(const DoorSettings& door, Loop& loop, hospital::Clocks& clocks, ExamLookup& lookup,
           telemetry::DoorMetrics& metrics)
      : settings_(door), loop_(loop), clocks_(clocks), lookup_(lookup), metrics_(metrics) {}

  void add(const hospital::LiveFeed& feed, std::unique_ptr<MllpClient> client) {
    clients_[&feed] = std::move(client);
  }
  void close() { clients_.clear(); }
  /// Null: the feed has no results address.
  MllpClient* client_of(const hospital::LiveFeed& feed);
  /// Renders the job's PDF if it needs one, then enqueues it. @param feed Null: this node lacks it.
  void send(delivery::DeliveryKey key, const std::shared_ptr<const DeliveryJob>& job,
            hospital::LiveFeed* feed, std::shared_ptr<const Directory> directory,
            MllpClient::Done done);
  void enqueue(delivery::DeliveryKey key, const DeliveryJob& job, hospital::LiveFeed* feed,
               MllpClient::Done done, std::string pdf);
  void withdraw(delivery::DeliveryKey key);

 private:
  std::string count_pdf(const DeliveryJob& job, Result<std::string> pdf);

  const DoorSettings& settings_;
  Loop& loop_;
  hospital::Clocks& clocks_;
  ExamLookup& lookup_;
  telemetry::DoorMetrics& metrics_;
  PdfQueue pdfs_{loop_.inbox()};
  std::map<const hospital::LiveFeed*, std::unique_ptr<MllpClient>> clients_;
  /// The client and the MSH-10 of each enqueued job.
  std::map<delivery::DeliveryKey, std::pair<MllpClient*, std::string>> jobs_;
};

}  // namespace vigie::door
