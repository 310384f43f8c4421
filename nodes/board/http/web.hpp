// The HTTP and WebSocket server (Boost.Beast, one thread), with or without TLS. It knows no routes.
//
// Header size, body size and request time are limited, and so are the connections (connections.hpp)
// and each sender's work (budgets.hpp). A client that stops reading is disconnected and delays no
// other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/settings/values.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/board/http/budgets.hpp"
#include "nodes/board/http/loop.hpp"

namespace vigie::board {

inline constexpr std::size_t web_header_bytes = 16 * 1024;
inline constexpr std::size_t web_body_bytes = 1024 * 1024;  ///< no route may allow more
inline constexpr std::size_t web_message_bytes = 4096;      ///< from a WebSocket's client
inline constexpr std::size_t web_connections = 2048;        ///< or half the limit on open files
/// A socket is closed if more than this waits behind the message that is being written.
inline constexpr std::size_t web_backlog_bytes = 4 * 1024 * 1024;
inline constexpr Millis request_timeout{15'000};  ///< for a whole request, and for an answer's way
inline constexpr Millis web_idle{75'000};         ///< between two requests

struct WebRequest {
  std::string method;  ///< "GET"
  std::string path;    ///< decoded: "/api/v1/exams"
  std::map<std::string, std::string> query;
  std::map<std::string, std::string> headers;  ///< names in small letters
  std::string body;
  std::string from;  ///< the client's address: see client_address()
  /// Whether the client has closed the connection, or at least its own half of it.
  std::function<bool()> is_abandoned = [] { return false; };

  std::string header(const std::string& name) const {
    const auto at = headers.find(name);
    return at == headers.end() ? std::string() : at->second;
  }
  std::string value(const std::string& name) const {
    const auto at = query.find(name);
    return at == query.end() ? std::string() : at->second;
  }
};

std::string percent_decoded(std::string_view text);

using Headers = std::vector<std::pair<std::string, std::string>>;

/// The server adds `Cache-Control: no-store` unless `headers` has that header, because browsers
/// write cacheable replies to disk, where patient data would outlive the login.
struct WebAnswer {
  int status = 200;
  std::string type = "application/json";
  std::string body;
  Headers headers;
};
/// To be called once, on the loop's thread, whenever the answer is there.
using Reply = std::function<void(WebAnswer)>;
/// Reads a request's body and calls `on_request`, or replies 413 if it is longer.
using ReadBody = std::function<void(std::size_t bytes_max)>;

/// One browser's socket.
class WebSocket {
 public:
  virtual ~WebSocket() = default;
  virtual void send(const std::string& text) = 0;
  virtual void close() = 0;
  std::function<void(std::string_view)> on_text;
  std::function<void()> on_close;  ///< once, never from within send()
};

struct WebSettings {
  std::string host;
  std::uint16_t port = 0;                ///< 0: any that is free
  std::string certificate, private_key;  ///< PEM files; empty: plain HTTP
  std::vector<settings::Network> trusted_proxies;
  bool is_https = false;  ///< for browsers, directly or through a proxy: replies carry HSTS
  /// Added to any reply to that request, including the server's own refusals.
  std::function<Headers(const WebRequest&)> headers_for;
  /// Whose budget a request or socket uses.
  std::function<Sender(const WebRequest&)> sender_of;
  std::function<bool(const WebRequest&)> is_query;
  /// The reply beyond that budget.
  std::function<WebAnswer(const WebRequest&)> busy_answer;
  decltype(Budgets::on_slowed) on_slowed;
  /// Gets each admitted request without its body, and must lead to one call of either function.
  std::function<void(const WebRequest&, Reply refuse, ReadBody)> on_header;
  std::function<void(const WebRequest&, Reply)> on_request;
  /// Wants a socket. @return false: refused, as on_request answers the same path.
  std::function<bool(const WebRequest&)> may_open;
  std::function<void(const WebRequest&, const std::shared_ptr<WebSocket>&)> on_socket;
};

class Web : public Loop {
 public:
  /// Listens, and serves once run() is called.
  /// @errors port_in_use; unreachable: this machine does not have the address yet;
  ///   bad_configuration: the certificate or its key.
  static Result<std::unique_ptr<Web>> make(WebSettings settings);
  virtual std::uint16_t port() const = 0;
  /// Reads certificate and key again, for connections to come. On the loop's thread.
  /// @errors bad_configuration: which file, and why. The old ones stay.
  virtual Result<void> renew_certificate() = 0;
  /// Until stop(), SIGINT or SIGTERM.
  virtual void run() = 0;
  virtual void stop() = 0;
};

}  // namespace vigie::board
