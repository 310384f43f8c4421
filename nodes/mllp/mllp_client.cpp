#include "nodes/mllp/mllp_client.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <thread>
#include <utility>
#include <variant>

#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/limits.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t answer_bytes_max = 1024 * 1024;

BootTime now() {
  const auto since = std::chrono::steady_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
}

delivery::DeliveryTimeouts patience_of(const DoorTimes& times) {
  return {times.ack_max,       times.application_max,   times.slow_after,
          times.backoff_min,   times.backoff_first_max, times.backoff_max,
          times.trouble_first, times.refusals_max,      times.temporary_max};
}

/// IPv4, host byte order; 0: not found. May take seconds: not on the loop's thread.
std::uint32_t resolve_name(const std::string& host) {
  addrinfo hints{};
  hints.ai_family = AF_INET;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0 || found == nullptr) return 0;
  const auto* address = reinterpret_cast<const sockaddr_in*>(found->ai_addr);
  const std::uint32_t out = ntohl(address->sin_addr.s_addr);
  ::freeaddrinfo(found);
  return out;
}

}  // namespace

MllpClient::MllpClient(Loop& loop, const DoorTimes& times, const hospital::LiveFeed& feed,
                       std::shared_ptr<TlsContext> tls)
    : loop_(loop),
      feed_(feed),
      tls_(std::move(tls)),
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
  timer_ = loop_.after(std::max(*due - now(), 0_ms), [this] {
    timer_ = 0;
    tell([this](delivery::Steps& out) { queue_.passed(now(), out); });
  });
}

void MllpClient::enqueue(const std::string& id, ExamId exam, std::string bytes, Done done,
                         bool is_notice) {
  Message& message = messages_[id];
  message.bytes = std::move(bytes);
  message.done.push_back(std::move(done));
  tell([&](delivery::Steps& out) { queue_.add(id, exam, now(), out, is_notice); });
}

void MllpClient::withdraw(const std::string& id) {
  if (queue_.withdraw(id)) finish(id, SendOutcome::withdrawn, {});
}

void MllpClient::finish(const std::string& id, SendOutcome outcome, const std::string& detail) {
  const auto message = messages_.extract(id);
  for (const Done& done : message.mapped().done) done(outcome, detail);
}

void MllpClient::carry_out(const delivery::Transmit& step) {
  if (!stream_->write(hl7::frame(messages_.at(step.id).bytes))) return lost(why_lost());
  loop_.change(watch_, stream_->wanted());
}

void MllpClient::carry_out(const delivery::Settle& step) {
  const bool delivered = step.outcome == SendOutcome::delivered;
  const auto level = delivered ? telemetry::log_info : telemetry::log_warning;
  level(delivered ? "hospital_acked" : "hospital_refused",
        {{"feed", feed_.settings.name}, {"message", step.id}, {"answer", step.answer}});
  finish(step.id, step.outcome, std::string(hl7::truncate(step.detail, limits::name_bytes)));
}

void MllpClient::carry_out(const delivery::SetAside& step) {
  telemetry::log_warning("hospital_did_not_take",
                         {{"feed", feed_.settings.name}, {"message", step.id}, {"why", step.why}});
}

void MllpClient::carry_out(const delivery::Unreachable& step) {
  telemetry::log_warning(
      "hospital_unreachable",
      {{"feed", feed_.settings.name}, {"why", step.why}, {"waiting", messages_.size()}});
}

void MllpClient::connect() {
  ++attempt_;
  const std::string& host = feed_.settings.results->endpoint.host;
  in_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1) return connect_to(ntohl(address.s_addr));
  if (host == "localhost") return connect_to(INADDR_LOOPBACK);
  resolve();
}

void MllpClient::resolve() {
  // The resolver blocks; the thread may outlive the door, so it holds nothing but the inbox, which
  // drops what comes too late.
  std::thread([inbox = loop_.inbox(), host = feed_.settings.results->endpoint.host,
               attempt = attempt_, this] {
    const std::uint32_t address = resolve_name(host);
    inbox->post([this, attempt, address] {
      if (attempt != attempt_) return;  // it was given up meanwhile
      if (address == 0) return lost("name not found");
      connect_to(address);
    });
  }).detach();
}

void MllpClient::connect_to(std::uint32_t address) {
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_port = htons(feed_.settings.results->endpoint.port);
  to.sin_addr.s_addr = htonl(address);
  connecting_fd_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (connecting_fd_ < 0) return lost("no socket");
  prepare(connecting_fd_);
  const int outcome = ::connect(connecting_fd_, reinterpret_cast<const sockaddr*>(&to), sizeof to);
  if (outcome != 0 && errno != EINPROGRESS) return lost("cannot connect");
  watch_ = loop_.watch(connecting_fd_, EPOLLOUT, [this](std::uint32_t) { connected(); });
}

void MllpClient::connected() {
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(connecting_fd_, SOL_SOCKET, SO_ERROR, &error, &size);
  if (error != 0) return lost("cannot connect");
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
    if (stream_) answered(frame);
  }
  if (!stream_) return;
  if (!is_up || !is_sound || !stream_->flush()) return lost(why_lost());
  loop_.change(watch_, stream_->wanted());
  if (open_ || !stream_->is_ready()) return;
  open_ = true;
  tell([this](delivery::Steps& out) { queue_.opened(now(), out); });
}

void MllpClient::answered(const std::string& frame) {
  const hl7::Feed unknown;
  const hl7::Feed& feed = feed_.feed ? *feed_.feed : unknown;
  const hl7::AckReading ack = hl7::parse_ack(frame, {}, feed);
  tell([&](delivery::Steps& out) { queue_.answered(ack, now(), out); });
}

void MllpClient::lost(std::string why) {
  close();
  tell([&](delivery::Steps& out) { queue_.lost(std::move(why), now(), out); });
}

std::string MllpClient::why_lost() const {
  return stream_->failure().empty() ? "connection lost" : stream_->failure();
}

void MllpClient::close() {
  ++attempt_;
  loop_.unwatch(std::exchange(watch_, 0));
  if (connecting_fd_ >= 0) ::close(std::exchange(connecting_fd_, -1));
  stream_.reset();
  open_ = false;
}

}  // namespace vigie::door
