#include "nodes/mllp/mllp_client.hpp"

#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>
#include <variant>

#include "actors/core/delivery/message_ids.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "nodes/mllp/socket_address.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t answer_bytes_max = 1024 * 1024;
constexpr Millis clearance_age_max = 10_s;  // if older, the process may have been frozen
constexpr Millis progress_period = 5_s;
constexpr std::size_t half_closed_max = 4;  // some listeners never close

delivery::DeliveryTimeouts patience_of(const DoorTimes& times) {
  return {times.ack_max,           times.application_max, times.slow_after,    times.backoff_min,
          times.backoff_first_max, times.backoff_max,     times.trouble_first, times.idle_max};
}

}  // namespace

MllpClient::MllpClient(Loop& loop, NameResolver& names, const DoorTimes& times,
                       const hospital::LiveFeed& feed, std::shared_ptr<TlsContext> tls,
                       Rejected rejected, hospital::LinkMonitor* links)
    : loop_(loop),
      names_(names),
      times_(times),
      feed_(feed),
      tls_(std::move(tls)),
      rejected_(std::move(rejected)),
      links_(links),
      queue_(patience_of(times)),
      reader_(answer_bytes_max) {}

MllpClient::~MllpClient() {
  close();
  loop_.cancel(timer_);
}

void MllpClient::tell(const std::function<void(delivery::Steps&)>& what) {
  delivery::Steps steps;
  what(steps);
  for (const delivery::Step& step : steps) {
    std::visit([this](const auto& one) { carry_out(one); }, step);
  }
  loop_.cancel(std::exchange(timer_, 0));
  const auto due = queue_.next_due();
  if (!due) return;
  timer_ = loop_.after(std::max(*due - hospital::steady_now(), 0_ms), [this] {
    timer_ = 0;
    tell([this](delivery::Steps& out) { queue_.passed(hospital::steady_now(), out); });
  });
}

void MllpClient::enqueue(const std::string& id, ExamId exam, std::string bytes, Done done,
                         Permission permission) {
  Message& message = messages_[id];
  message.bytes = std::move(bytes);
  message.permission = std::move(permission);
  message.done.push_back(std::move(done));
  tell([&](delivery::Steps& out) { queue_.add(id, exam, hospital::steady_now(), out); });
}

void MllpClient::withdraw(const std::string& id) {
  if (queue_.withdraw(id)) finish(id, SendOutcome::withdrawn, {});
}

void MllpClient::finish(const std::string& id, SendOutcome outcome, const std::string& detail) {
  const auto message = messages_.extract(id);
  const bool is_given_up = outcome == SendOutcome::withdrawn || outcome == SendOutcome::outdated;
  for (const Done& done : message.mapped().done) {
    if (is_given_up && message.mapped().is_unanswered) done(SendOutcome::abandoned, {});
    done(outcome, detail);
  }
}

void MllpClient::carry_out(const delivery::Transmit& step) {
  const Permission& permission = messages_.at(step.id).permission;
  if (!permission) return write(step.id);
  const BootTime expiry = hospital::steady_now() + clearance_age_max;
  permission([this, expiry, id = step.id, attempt = attempt_](Clearance clearance) {
    if (attempt != attempt_ || !has(id)) return;
    if (clearance == Clearance::send && hospital::steady_now() > expiry)
      clearance = Clearance::wait;
    if (clearance == Clearance::send) return write(id);
    tell([&](delivery::Steps& out) { queue_.not_sent(id, hospital::steady_now(), out); });
    if (clearance == Clearance::wait || !queue_.withdraw(id)) return;
    finish(id, clearance == Clearance::outdated ? SendOutcome::outdated : SendOutcome::unwanted,
           {});
  });
}

void MllpClient::note(LinkFault fault) {
  if (fault != LinkFault::none && tls_fault_ != LinkFault::none) fault = tls_fault_;
  if (links_) links_->note_outbound(feed_.settings.name, {fault, certificate_ends_});
}

void MllpClient::carry_out(const delivery::HangUp& step) {
  if (!open_) note(LinkFault::unreachable);
  if (step.is_idle && open_ && stream_->is_drained()) half_close();
  close();
}

void MllpClient::write(const std::string& id) {
  messages_.at(id).is_unanswered = true;
  if (!stream_->write(hl7::frame(messages_.at(id).bytes))) return lost(why_lost());
  loop_.change(watch_, stream_->wanted());
}

void MllpClient::carry_out(const delivery::Settle& step) {
  if (step.outcome == SendOutcome::withdrawn) return finish(step.id, step.outcome, {});
  const bool delivered = step.outcome == SendOutcome::delivered;
  if (delivered) note(LinkFault::none);
  if (step.outcome == SendOutcome::refused_after_commit) note(LinkFault::refusing);
  const auto level = delivered ? telemetry::log_info : telemetry::log_warning;
  level(delivered ? "hospital_acked" : "hospital_refused",
        {{"feed", feed_.settings.name}, {"message", step.id}, {"answer", step.answer}});
  finish(step.id, step.outcome, std::string(hl7::truncate(step.detail, limits::name_bytes)));
}

void MllpClient::carry_out(const delivery::SetAside& step) {
  note(step.rejection.empty() ? LinkFault::unanswered : LinkFault::refusing);
  telemetry::log_warning("hospital_did_not_take",
                         {{"feed", feed_.settings.name}, {"message", step.id}, {"why", step.why}});
  if (!(step.is_fault || times_.reports_first_refusal) || !has(step.id)) return;
  const std::string detail(hl7::truncate(step.rejection, limits::name_bytes));
  for (const Done& done : messages_.at(step.id).done)
    done(detail.empty() ? SendOutcome::unanswered : SendOutcome::refused, detail);
}

void MllpClient::carry_out(const delivery::Unreachable& step) {
  telemetry::log_warning(
      "hospital_unreachable",
      {{"feed", feed_.settings.name}, {"why", step.why}, {"waiting", messages_.size()}});
}

/// Dropped packets cause no error, and two of the queue's timeouts would take a minute.
void MllpClient::watch_progress() {
  progress_timer_ = loop_.after(progress_period, [this] {
    watch_progress();
    if (!open_) return note(LinkFault::unreachable);
    if (stream_->is_stalled()) lost("packets are dropped");
  });
}

void MllpClient::connect() {
  watch_progress();
  tls_fault_ = LinkFault::none;
  ++attempt_;
  const std::string& host = feed_.settings.results->endpoint.host;
  if (SocketAddress::of(host, 0)) return connect_to({host});
  if (host == "localhost") return connect_to({"127.0.0.1", "::1"});
  names_.resolve(host, this, [this, attempt = attempt_](const NameResolver::Addresses& found) {
    if (attempt != attempt_) return;  // it timed out meanwhile
    found.empty() ? lost("name not found") : connect_to(found);
  });
}

void MllpClient::connect_to(const NameResolver::Addresses& addresses) {
  untried_.assign(addresses.rbegin(), addresses.rend());
  try_next_address();
}

void MllpClient::try_next_address() {
  close_socket();
  if (untried_.empty()) return lost("cannot connect");
  const auto to = SocketAddress::of(untried_.back(), feed_.settings.results->endpoint.port);
  untried_.pop_back();
  if (to) connecting_fd_ = ::socket(to->family(), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (connecting_fd_ < 0)
    return untried_.empty() ? lost("cannot open a socket") : try_next_address();
  prepare(connecting_fd_);
  if (::connect(connecting_fd_, to->get(), to->size) != 0 && errno != EINPROGRESS) {
    return try_next_address();
  }
  watch_ = loop_.watch(connecting_fd_, EPOLLOUT, [this](std::uint32_t) { connected(); });
  if (!untried_.empty())
    address_timer_ = loop_.after(times_.address_max, [this] { try_next_address(); });
}

void MllpClient::connected() {
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(connecting_fd_, SOL_SOCKET, SO_ERROR, &error, &size);
  if (error != 0) return try_next_address();
  loop_.cancel(std::exchange(address_timer_, 0));
  loop_.unwatch(std::exchange(watch_, 0));
  const settings::ResultsAddress& results = *feed_.settings.results;
  stream_ = std::make_unique<Stream>(std::exchange(connecting_fd_, -1), End::client, tls_,
                                     results.endpoint.host);
  reader_ = hl7::MllpReader(answer_bytes_max);
  watch_ = loop_.watch(stream_->fd(), stream_->wanted(), [this](std::uint32_t) { ready(); });
  ready();  // under TLS we speak first
}

void MllpClient::ready() {
  std::string bytes;
  const bool is_up = stream_->read(bytes);
  std::vector<std::string> frames;
  const bool is_sound = static_cast<bool>(reader_.feed(bytes, frames));
  for (const std::string& frame : frames) {
    if (stream_ && frame != hl7::mllp_ack) answered(frame);
  }
  if (!stream_) return;
  if (!is_up || !is_sound || !stream_->flush()) return lost(why_lost());
  loop_.change(watch_, stream_->wanted());
  if (open_ || !stream_->is_ready()) return;
  open_ = true;
  certificate_ends_ = stream_->certificate_ends();
  tell([this](delivery::Steps& out) { queue_.opened(hospital::steady_now(), out); });
}

hl7::AckReading MllpClient::read_ack(const std::string& frame) const {
  const hl7::Feed unknown;
  const hl7::Feed& feed = feed_.feed ? *feed_.feed : unknown;
  hl7::AckReading ack;  // if unreadable, it counts as the answer to another message
  (void)telemetry::completes("hl7_reading", [&] { ack = hl7::parse_ack(frame, {}, feed); });
  return ack;
}

bool MllpClient::is_late_rejection(const hl7::AckReading& ack) const {
  return ack.is_rejection() && !has(ack.control_id) && delivery::exam_in_message_id(ack.control_id);
}

void MllpClient::answered(const std::string& frame) {
  const hl7::AckReading ack = read_ack(frame);
  if (is_late_rejection(ack)) return rejected_(ack);
  if (ack.is_rejection() && has(ack.control_id)) messages_.at(ack.control_id).is_unanswered = false;
  tell([&](delivery::Steps& out) { queue_.answered(ack, hospital::steady_now(), out); });
}

void MllpClient::lost(std::string why) {
  if (stream_) tls_fault_ = stream_->fault();
  carry_out(delivery::HangUp{});
  tell([&](delivery::Steps& out) { queue_.lost(std::move(why), hospital::steady_now(), out); });
}

std::string MllpClient::why_lost() const {
  return stream_->failure().empty() ? "connection lost" : stream_->failure();
}

void MllpClient::close_socket() {
  loop_.cancel(std::exchange(address_timer_, 0));
  loop_.unwatch(std::exchange(watch_, 0));
  if (connecting_fd_ >= 0) ::close(std::exchange(connecting_fd_, -1));
}

void MllpClient::half_close() {
  close_socket();
  open_ = false;
  half_closed_.remove_if(std::mem_fn(&HalfClosed::has_ended));
  if (half_closed_.size() == half_closed_max) half_closed_.pop_front();
  const auto on_frame = [this](const std::string& frame) {
    if (const hl7::AckReading ack = read_ack(frame); is_late_rejection(ack)) rejected_(ack);
  };
  half_closed_.emplace_back(loop_, std::move(stream_), std::move(reader_), on_frame);
}

void MllpClient::close() {
  ++attempt_;
  close_socket();
  loop_.cancel(std::exchange(progress_timer_, 0));
  if (open_) stream_->abandon();
  stream_.reset();
  open_ = false;
}

}  // namespace vigie::door
