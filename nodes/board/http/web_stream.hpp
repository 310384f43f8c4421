// A plain or TLS stream under HTTP and WebSocket.
#pragma once

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/ssl.hpp>
#include <boost/beast/websocket.hpp>
#include <functional>
#include <memory>
#include <type_traits>
#include <utility>
#include <variant>

namespace vigie::board {

using Code = boost::beast::error_code;
using Plain = boost::beast::tcp_stream;
using Secure = boost::beast::ssl_stream<Plain>;

/// A connection, with TLS or without. One type for both, and one kind of handler below Beast's own
/// operations, so that these are compiled once: they are the most that this program costs to build.
class WebStream {
 public:
  using executor_type = Plain::executor_type;

  explicit WebStream(Plain stream) : stream_(std::move(stream)) {}
  WebStream(Plain stream, boost::asio::ssl::context& tls)
      : stream_(std::in_place_type<Secure>, std::move(stream), tls) {}

  executor_type get_executor() { return next_layer().get_executor(); }
  Plain& next_layer() {
    Secure* tls = secure();
    return tls ? tls->next_layer() : std::get<Plain>(stream_);
  }
  const Plain& next_layer() const { return const_cast<WebStream*>(this)->next_layer(); }
  /// nullptr: it has no TLS.
  Secure* secure() { return std::get_if<Secure>(&stream_); }

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    read_some(first_of<boost::asio::mutable_buffer>(buffers),
              shared(std::forward<Handler>(handler)));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write_some(first_of<boost::asio::const_buffer>(buffers),
               shared(std::forward<Handler>(handler)));
  }

 private:
  using Done = std::function<void(Code, std::size_t)>;
  template <class Buffer>
  using Some = std::array<Buffer, 8>;

  /// Only some have to be read or written at once.
  template <class Buffer, class Buffers>
  static Some<Buffer> first_of(const Buffers& buffers) {
    Some<Buffer> some;
    auto next = some.begin();
    const auto end = boost::asio::buffer_sequence_end(buffers);
    for (auto at = boost::asio::buffer_sequence_begin(buffers); at != end && next != some.end();
         ++at) {
      const Buffer buffer = *at;
      if (buffer.size() > 0) *next++ = buffer;
    }
    return some;
  }
  /// Beast's handlers can only be moved.
  template <class Handler>
  static Done shared(Handler&& handler) {
    const auto kept = std::make_shared<std::decay_t<Handler>>(std::forward<Handler>(handler));
    return [kept](Code error, std::size_t bytes) { (*kept)(error, bytes); };
  }
  void read_some(const Some<boost::asio::mutable_buffer>& buffers, Done done) {
    if (Secure* tls = secure()) return tls->async_read_some(buffers, std::move(done));
    next_layer().async_read_some(buffers, std::move(done));
  }
  void write_some(const Some<boost::asio::const_buffer>& buffers, Done done) {
    if (Secure* tls = secure()) return tls->async_write_some(buffers, std::move(done));
    next_layer().async_write_some(buffers, std::move(done));
  }

  std::variant<Plain, Secure> stream_;
};

/// How a WebSocket's connection ends; found by Beast.
template <class Handler>
void async_teardown(boost::beast::role_type role, WebStream& wire, Handler&& handler) {
  const auto kept = std::make_shared<std::decay_t<Handler>>(std::forward<Handler>(handler));
  const std::function<void(Code)> done = [kept](Code error) { (*kept)(error); };
  if (Secure* tls = wire.secure()) return tls->async_shutdown(done);
  boost::beast::async_teardown(role, wire.next_layer(), done);
}

}  // namespace vigie::board
