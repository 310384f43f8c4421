// What a console prints about its connection, and about centres that are out of service or work
// alone. During an outage the client tries each centre in turn; the outage is reported once, not at
// every attempt. A function that returns an empty text has nothing new to print.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/local.hpp"
#include "messages/replies/status.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The state of `site`'s local room, and what it means for the user.
/// @param is_active Whether this console's new work goes to that room.
std::string local_state_text(const std::string& site, const LocalStatus& status, bool is_active);

/// Who can confirm that the centre works alone, and how; empty unless that is awaited.
std::string confirmation_text(const replies::LocalRoom& reply);

/// How many exams were open at the cut, and how many urgent ones had no reader; empty: none was.
/// @param list The shared room's reply to QueryKind::exams, "open".
std::string shared_room_summary(const replies::ExamList& list);

/// A row of a list of exams, with its `stored_changes`.
std::string exam_row_text(const replies::ExamRow& row);

/// "TÉLÉPHONEZ le résultat au 04 92 00 11 22"
std::string phone_prompt(const std::string& phone);

class ServiceNotices {
 public:
  struct Line {
    Json row;
    std::string text;
  };

  /// @param place Must outlive this object.
  explicit ServiceNotices(const Place& place) : place_(place) {}

  std::string on_connection(const client::ConnectionNews& news, BootTime now);
  std::string on_centre_news(const std::string& site, const CentreNews& news);
  /// A session was attached, so its centre is in service. @return Whether that ends an outage.
  bool on_attached();
  /// Call regularly. Reports once that no centre has answered for five seconds.
  std::string on_tick(BootTime now);
  /// The hospitals that are trying to send, each at most every five minutes.
  std::vector<Line> on_status(const replies::Status& status);

  /// Local time; empty while the centre is in service.
  const std::string& cut_off_since() const { return cut_off_since_; }
  bool is_at_hospital() const;

 private:
  std::string phone_advice() const;

  const Place& place_;
  std::string centre_;  ///< the last one that accepted the connection
  std::string cut_off_since_;
  BootTime disconnected_at_;           ///< 0: connected, or reported already
  bool is_cut_centre_silent_ = false;  ///< the centre was cut off, and has stopped answering too
  std::set<std::string> failed_centres_, reported_hospitals_;
};

/// "lyon : HORS SERVICE, injoignable, téléphone 04 72 00 00 00"
std::string centre_text(const replies::CentreStatus& site, const Place& place);

}  // namespace vigie::cli
