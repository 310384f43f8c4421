// One TCP connection, plain or under mutual TLS, without blocking. Knows bytes, not messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/protocol/link.hpp"

struct ssl_ctx_st;
struct ssl_st;

namespace vigie::door {

/// Which end of the connection we are.
enum class End : std::uint8_t { server, client };

/// Certificates of one side: who we are, and who the other must be signed by. TLS 1.2 at least.
class TlsContext {
 public:
  /// For a feed's listener: its server_cert, server_key. Where we connect to the hospital: its
  /// client_cert, client_key, and without them the same. Either way the hospital's certificate must
  /// be signed by client_ca.
  /// @errors Errc::bad_configuration: a file cannot be read or does not fit the others.
  static Result<std::shared_ptr<TlsContext>> make(const settings::FeedSettings& feed, End end);
  ~TlsContext();
  TlsContext(const TlsContext&) = delete;
  TlsContext& operator=(const TlsContext&) = delete;
  ssl_ctx_st* context() const { return context_; }

 private:
  explicit TlsContext(ssl_ctx_st* context) : context_(context) {}
  ssl_ctx_st* context_;
};

/// A server's end is reset when it closes, by the end of the process too: senders count a message
/// as taken when the connection is closed cleanly behind it. all_is_answered() allows that.
class Stream {
 public:
  static constexpr std::size_t bytes_per_call = 256 * 1024;

  /// Takes ownership of `fd`, which does not block. @param tls nullptr: plain.
  /// @param peer_name For clients: host name or address that the other's certificate must carry.
  Stream(int fd, End end, const std::shared_ptr<TlsContext>& tls,
         const std::string& peer_name = {});
  ~Stream();
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  int fd() const { return fd_; }
  /// Whoever waits for an answer has got it: the connection may close cleanly.
  void all_is_answered();
  /// Plain, or the other side has shown its certificate.
  bool is_ready() const;
  /// Why TLS gave up, for a log: what is wrong with the other's certificate, or what the other said
  /// of ours ("certificate purpose", "expired", "unknown issuer"). Empty: it did not.
  const std::string& failure() const { return failure_; }
  LinkFault fault() const { return fault_; }
  /// Of the other side's certificate; 0: there is none.
  UtcTime certificate_ends() const;
  /// The subject's attributes and the DNS names of that certificate, even if it was refused.
  std::vector<std::string> certificate_names() const;
  /// The kernel has retransmitted for several seconds without an acknowledgement.
  bool is_stalled() const;
  /// Makes closing discard what the peer has not received, so that it cannot arrive late.
  void abandon();
  /// True if the peer's TCP has acknowledged all that was written.
  bool is_drained() const;
  /// The peer reads the end of the stream, and can still write.
  void end_output();
  /// Appends what has arrived to `into`, at most about `bytes_max`.
  /// @return false: the other side has closed, or the connection failed: close it.
  bool read(std::string& into, std::size_t bytes_max = bytes_per_call);
  /// Puts `bytes` behind what waits, and writes what can be written.
  /// @return false: the connection failed.
  bool write(std::string_view bytes);
  /// Writes on, when the descriptor is ready again. @return as write().
  bool flush();
  /// Bytes that wait to be written.
  std::size_t unsent() const { return out_.size() - sent_; }
  /// EPOLLIN and, while something waits for it, EPOLLOUT.
  std::uint32_t wanted(bool reading = true) const;

 private:
  bool read_tls(std::string& into, std::size_t bytes_max);
  bool again(int outcome);

  int fd_;
  bool closes_cleanly_;
  std::shared_ptr<TlsContext> tls_;
  ssl_st* ssl_ = nullptr;
  std::vector<std::string> refused_names_;
  std::string failure_;
  LinkFault fault_ = LinkFault::none;
  std::string out_;
  std::size_t sent_ = 0;
  bool tls_wants_write_ = false;
};

/// A listening socket. @errors Errc::port_in_use; Errc::unreachable: this machine does not have the
/// address, perhaps not yet; Errc::bad_configuration.
Result<int> listen_on(const settings::Endpoint& endpoint);
/// The port that a listening socket got.
std::uint16_t port_of(int fd);
/// Ends a connection so that its sender knows that nothing was taken.
void reset(int fd);
/// Keep-alive after 60 s, no delay, no blocking.
void prepare(int fd);

}  // namespace vigie::door
