// One hospital's results address: its connection, and the bytes that wait for it. What is sent when
// and what an answer means is its core's matter (delivery::DeliveryQueue). Runs on the door's loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/core/delivery/delivery_queue.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/node/report_sender.hpp"
#include "nodes/dns/name_resolver.hpp"
#include "nodes/hospital/link_monitor.hpp"
#include "nodes/mllp/door_times.hpp"
#include "nodes/mllp/half_closed.hpp"
#include "nodes/mllp/loop.hpp"
#include "nodes/mllp/stream.hpp"

namespace vigie::door {

using dns::NameResolver;

class MllpClient {
 public:
  /// As in ReportSender::send().
  using Done = std::function<void(SendOutcome, std::string)>;
  enum class Clearance { send, wait, outdated, unwanted };
  /// Asked before each transmission. Answers later, on the loop.
  using Permission = std::function<void(std::function<void(Clearance)>)>;
  /// Gets the rejection of a message that was settled before.
  using Rejected = std::function<void(const hl7::AckReading&)>;

  /// @param feed Has a results address. Outlives the client, as `loop` and `names` do.
  /// @param tls None: in plain text.
  MllpClient(Loop& loop, NameResolver& names, const DoorTimes& times,
             const hospital::LiveFeed& feed, std::shared_ptr<TlsContext> tls, Rejected rejected,
             hospital::LinkMonitor* links = nullptr);
  ~MllpClient();
  MllpClient(const MllpClient&) = delete;
  MllpClient& operator=(const MllpClient&) = delete;

  /// From the next connection on.
  void renew(std::shared_ptr<TlsContext> tls) { tls_ = std::move(tls); }
  /// Takes a message to send. @param id Its MSH-10; one that waits already is sent once.
  void enqueue(const std::string& id, ExamId exam, std::string bytes, Done done,
               Permission permission = {});
  /// Takes a waiting message back (outcome `withdrawn`); one whose answer is awaited stays.
  void withdraw(const std::string& id);
  bool has(const std::string& id) const { return messages_.contains(id); }
  std::size_t waiting() const { return messages_.size(); }

 private:
  struct Message {
    std::string bytes;
    std::vector<Done> done;
    Permission permission;
    bool is_unanswered = false;  ///< it has been written to a connection
  };

  /// Tells the core something, and does what it says.
  void tell(const std::function<void(delivery::Steps&)>& what);
  void carry_out(const delivery::Connect&) { connect(); }
  void carry_out(const delivery::HangUp& step);
  void carry_out(const delivery::Transmit& step);
  void carry_out(const delivery::Settle& step);
  void carry_out(const delivery::SetAside& step);
  void carry_out(const delivery::Unreachable& step);
  void note(LinkFault fault);
  void write(const std::string& id);
  void finish(const std::string& id, SendOutcome outcome, const std::string& detail);

  void connect();
  void watch_progress();
  void connect_to(const NameResolver::Addresses& addresses);
  void try_next_address();
  void close_socket();
  void connected();
  void ready();
  hl7::AckReading read_ack(const std::string& frame) const;
  bool is_late_rejection(const hl7::AckReading& ack) const;
  void answered(const std::string& frame);
  void lost(std::string why);
  std::string why_lost() const;
  void half_close();
  void close();

  Loop& loop_;
  NameResolver& names_;
  DoorTimes times_;
  const hospital::LiveFeed& feed_;
  std::shared_ptr<TlsContext> tls_;
  Rejected rejected_;
  hospital::LinkMonitor* links_;
  LinkFault tls_fault_ = LinkFault::none;  ///< of the last connection
  UtcTime certificate_ends_;
  delivery::DeliveryQueue queue_;
  std::map<std::string, Message, std::less<>> messages_;
  TimerId timer_ = 0;  ///< the core's next_due()
  std::uint64_t attempt_ = 0;
  NameResolver::Addresses untried_;  ///< in this attempt, the next one last
  TimerId address_timer_ = 0, progress_timer_ = 0;
  int connecting_fd_ = -1;
  std::unique_ptr<Stream> stream_;
  bool open_ = false;  ///< the core knows of it
  hl7::MllpReader reader_;
  WatchId watch_ = 0;
  std::list<HalfClosed> half_closed_;  ///< the oldest first
};

}  // namespace vigie::door
