#include "nodes/vigie/admin/demo_hospital.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "messages/hl7/syntax/ack.hpp"

namespace vigie::cli {
namespace {

/// @return -1 if nothing listens there yet.
int connect_to_loopback(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return -1;
  if (::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return fd;
  ::close(fd);
  return -1;
}

/// End::client also for accepted connections, so that they close without a reset.
std::unique_ptr<door::Stream> plain_stream(int fd) {
  ::fcntl(fd, F_SETFL, O_NONBLOCK);
  return std::make_unique<door::Stream>(fd, door::End::client, nullptr);
}

}  // namespace

DemoHospital::~DemoHospital() {
  if (listener_ >= 0) ::close(listener_);
}

Result<std::uint16_t> DemoHospital::listen() {
  const auto fd = door::listen_on({"127.0.0.1", 0});
  if (!fd) return fd.error();
  listener_ = *fd;
  return door::port_of(listener_);
}

// Each side waits for the answer to one message before it sends the next.
std::optional<std::string> DemoHospital::Connection::next_message() {
  if (!stream) return std::nullopt;
  std::string bytes;
  std::vector<std::string> messages;
  const bool is_open = stream->flush() && stream->read(bytes);
  if (!reader.feed(bytes, messages) || !is_open) stream.reset();
  return messages.empty() ? std::nullopt : std::optional(messages.front());
}

std::optional<std::string> DemoHospital::send(std::uint16_t port, const std::string& message) {
  if (!outgoing_.stream) {
    const int fd = connect_to_loopback(port);
    if (fd < 0) return std::nullopt;
    outgoing_.stream = plain_stream(fd);
    outgoing_.reader = hl7::MllpReader();
    if (!outgoing_.stream->write(hl7::frame(message))) outgoing_.stream.reset();
  }
  return outgoing_.next_message();
}

std::optional<std::string> DemoHospital::receive() {
  const int fd = ::accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
  if (fd >= 0) incoming_.emplace_back().stream = plain_stream(fd);
  for (Connection& connection : incoming_) {
    auto message = connection.next_message();
    if (!message || !connection.stream) continue;
    const hl7::Header header = hl7::read_header(*message, std::nullopt);
    for (const std::string& ack : hl7::build_ack(header, {}, hl7::Taken{}, "DEMO-ACK", {})) {
      connection.stream->write(hl7::frame(ack));  // if this fails, the node sends the report again
    }
    return message;
  }
  return std::nullopt;
}

}  // namespace vigie::cli
