#include "nodes/board/http/web_connection.hpp"

#include <poll.h>
#include <sys/resource.h>

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/ssl.hpp>
#include <boost/beast/websocket.hpp>
#include <boost/beast/websocket/ssl.hpp>
#include <deque>
#include <optional>

#include <nlohmann/json.hpp>
#include "messages/support/text.hpp"
#include "nodes/board/http/proxy.hpp"

namespace vigie::board {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
namespace ws = beast::websocket;
using Tcp = asio::ip::tcp;
using Incoming = http::request<http::string_body>;

/// A client that repeats a refused request at once then costs the board little.
constexpr Millis busy_delay{250};

BootTime steady_now() {
  const auto time = std::chrono::steady_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(time).count()};
}

/// The other half of the descriptors is for the connections to the nodes, and for files.
std::size_t connections_max() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return web_connections;
  return std::min<std::size_t>(web_connections, files.rlim_cur / 2);
}

/// %XX and, in queries, + for a blank.
std::string decoded(std::string_view text, bool is_query) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_code = text[i] == '%' && i + 2 < text.size();
    if (const auto byte = is_code ? support::from_hex(text.substr(i + 1, 2)) : std::nullopt) {
      out += *byte;
      i += 2;
    } else {
      out += is_query && text[i] == '+' ? ' ' : text[i];
    }
  }
  return out;
}

std::string_view view(beast::string_view text) { return {text.data(), text.size()}; }

WebRequest request_of(const Incoming& message) {
  WebRequest out;
  out.method = std::string(view(message.method_string()));
  std::string_view target = view(message.target());
  const auto mark = target.find('?');
  out.path = decoded(target.substr(0, mark), false);
  std::string_view rest = mark == std::string_view::npos ? "" : target.substr(mark + 1);
  while (!rest.empty()) {
    const auto end = std::min(rest.find('&'), rest.size());
    const std::string_view pair = rest.substr(0, end);
    const auto equals = std::min(pair.find('='), pair.size());
    const std::string_view value = pair.substr(std::min(equals + 1, pair.size()));
    if (!pair.empty()) out.query[decoded(pair.substr(0, equals), true)] = decoded(value, true);
    rest = rest.substr(std::min(end + 1, rest.size()));
  }
  for (const auto& field : message) {
    std::string& all = out.headers[support::lower_case(view(field.name_string()))];
    all += (all.empty() ? "" : "; ") + std::string(view(field.value()));
  }
  return out;
}

void add_security_headers(http::fields& headers, bool is_https) {
  if (headers.count(http::field::cache_control) == 0) {
    headers.set(http::field::cache_control, "no-store");
  }
  headers.set("X-Content-Type-Options", "nosniff");
  if (is_https) headers.set(http::field::strict_transport_security, "max-age=31536000");
}

class Channel : public WebSocket, public std::enable_shared_from_this<Channel> {
 public:
  Channel(WebStream stream, Server& server, std::unique_ptr<Connections::Slot> slot,
          std::unique_ptr<Budgets::Ticket> ticket)
      : stream_(std::move(stream)),
        server_(server),
        slot_(std::move(slot)),
        ticket_(std::move(ticket)) {}

  void accept(std::shared_ptr<Incoming> message, WebRequest request) {
    beast::get_lowest_layer(stream_).expires_never();  // the socket has clocks of its own
    ws::stream_base::timeout timeout{ms(request_timeout), ms(Millis{30'000}), true};
    stream_.set_option(timeout);
    // A browser that offers subprotocols closes the socket unless the server selects one.
    const bool selects =
        http::token_list((*message)[http::field::sec_websocket_protocol]).exists("vigie");
    stream_.set_option(ws::stream_base::decorator(
        [is_https = server_.settings.is_https, selects](ws::response_type& reply) {
          add_security_headers(reply, is_https);
          if (selects) reply.set(http::field::sec_websocket_protocol, "vigie");
        }));
    stream_.read_message_max(web_message_bytes);
    stream_.async_accept(
        *message, [me = shared_from_this(), message, request = std::move(request)](Code error) {
          if (error) return;
          me->server_.settings.on_socket(request, me);
          me->read();
        });
  }

  void send(const std::string& text) override {
    if (is_over_ || is_closing_) return;
    if (!queue_.empty() && waiting_ - queue_.front().size() > web_backlog_bytes) return end();
    waiting_ += text.size();
    ticket_->charge(text.size(), steady_now());
    queue_.push_back(text);
    if (queue_.size() == 1) write();
  }

  void close() override {
    if (is_over_ || std::exchange(is_closing_, true)) return;
    if (queue_.empty()) shut_down_output();
  }

 private:
  void read() {
    stream_.async_read(buffer_, [me = shared_from_this()](Code error, std::size_t) {
      if (error) return me->end();
      const std::string text = beast::buffers_to_string(me->buffer_.data());
      me->buffer_.consume(me->buffer_.size());
      if (me->on_text) me->on_text(text);
      me->read();
    });
  }

  void write() {
    stream_.text(true);
    stream_.async_write(asio::buffer(queue_.front()),
                        [me = shared_from_this()](Code error, std::size_t) {
                          if (error) return me->end();
                          me->waiting_ -= me->queue_.front().size();
                          me->queue_.pop_front();
                          if (!me->queue_.empty()) return me->write();
                          if (me->is_closing_) me->shut_down_output();
                        });
  }

  void shut_down_output() {
    stream_.async_close(ws::close_code::normal, [me = shared_from_this()](Code) { me->end(); });
  }

  /// Nothing more is sent. Who listens hears of it a moment later: this may be called by him.
  void end() {
    if (std::exchange(is_over_, true)) return;
    beast::get_lowest_layer(stream_).close();
    asio::post(stream_.get_executor(), [me = shared_from_this()] {
      const auto callback = std::exchange(me->on_close, {});
      me->on_text = {};
      if (callback) callback();
    });
  }

  ws::stream<WebStream> stream_;
  Server& server_;
  std::unique_ptr<Connections::Slot> slot_;
  std::unique_ptr<Budgets::Ticket> ticket_;
  beast::flat_buffer buffer_;
  std::deque<std::string> queue_;
  std::size_t waiting_ = 0;
  bool is_over_ = false, is_closing_ = false;
};

/// One connection, until it is a socket.
class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  Exchange(WebStream stream, Server& server, std::string from)
      : stream_(std::move(stream)),
        server_(server),
        delay_(stream_.get_executor()),
        from_(std::move(from)) {}

  void begin() {
    const bool is_proxy = is_trusted_proxy(from_, server_.settings.trusted_proxies);
    slot_ = server_.connections.admit(from_, is_proxy, [this] { end(); });
    if (!slot_) return;
    Secure* tls = stream_.secure();
    if (!tls) return read();
    beast::get_lowest_layer(stream_).expires_after(ms(request_timeout));
    tls->async_handshake(asio::ssl::stream_base::server, [me = shared_from_this()](Code error) {
      if (!error) me->read();
    });
  }

 private:
  /// An idle connection may wait; a request that has begun may not.
  void read() {
    beast::get_lowest_layer(stream_).expires_after(
        ms(buffer_.size() > 0 ? request_timeout : web_idle));
    headers_.clear();
    parser_.emplace();
    parser_->header_limit(web_header_bytes);
    parser_->body_limit(web_body_bytes);
    read_header(0);
  }

  /// Beast's own limit does not count the lines that it has already consumed.
  void read_header(std::size_t consumed) {
    Code error = http::error::need_more;
    const std::size_t count = buffer_.size() > 0 ? parser_->put(buffer_.data(), error) : 0;
    buffer_.consume(count);
    consumed += count;
    if (error && error != http::error::need_more) return refuse(error);
    if (consumed + (error ? buffer_.size() : 0) > web_header_bytes)
      return refuse(http::error::header_limit);
    if (!error) return take_header();
    stream_.async_read_some(buffer_.prepare(web_header_bytes),
                            [me = shared_from_this(), consumed](Code failed, std::size_t size) {
                              if (failed) return me->end();
                              me->buffer_.commit(size);
                              me->read_header(consumed);
                            });
  }

  void take_header() {
    const WebSettings& settings = server_.settings;
    version_ = parser_->get().version();
    request_ = request_of(parser_->get());
    request_.from =
        client_address(from_, request_.header("x-forwarded-for"), settings.trusted_proxies);
    is_head_ = request_.method == "HEAD";
    if (is_head_) request_.method = "GET";
    request_.is_abandoned = [me = weak_from_this()] {
      const auto here = me.lock();
      return !here || here->has_client_left();
    };
    headers_ = settings.headers_for(request_);
    const bool is_socket =
        parser_->is_done() && ws::is_upgrade(parser_->get()) && settings.may_open(request_);
    const Work work = is_socket                     ? Work::socket
                      : settings.is_query(request_) ? Work::query
                                                    : Work::command;
    ticket_ = server_.budgets.admit(settings.sender_of(request_), work, steady_now());
    if (!ticket_) return refuse_as_busy();
    slot_->set_idle(false);
    if (is_socket) {
      const auto socket = std::make_shared<Channel>(std::move(stream_), server_, std::move(slot_),
                                                    std::move(ticket_));
      return socket->accept(std::make_shared<Incoming>(parser_->release()), std::move(request_));
    }
    settings.on_header(request_, reply(), [me = shared_from_this()](std::size_t bytes_max) {
      if (me->parser_->content_length().value_or(0) > bytes_max)
        return me->refuse(http::error::body_limit);
      me->parser_->body_limit(bytes_max);  // for a chunked body
      me->read_body();
    });
  }

  bool has_client_left() {
    pollfd state{stream_.next_layer().socket().native_handle(), POLLRDHUP, 0};
    return state.fd < 0 || ::poll(&state, 1, 0) > 0;
  }

  void refuse_as_busy() {
    delay_.expires_after(ms(busy_delay));
    delay_.async_wait([me = shared_from_this()](Code) {
      me->reply()(me->server_.settings.busy_answer(me->request_));
    });
  }

  void read_body() {
    beast::get_lowest_layer(stream_).expires_after(ms(request_timeout));
    if (view(parser_->get()[http::field::expect]) == "100-continue") return ask_on();
    http::async_read(stream_, buffer_, *parser_,
                     [me = shared_from_this()](Code error, std::size_t) {
                       if (error) return me->refuse(error);
                       me->take();
                     });
  }

  void ask_on() {
    const auto answer =
        std::make_shared<http::response<http::empty_body>>(http::status::continue_, 11);
    parser_->get().erase(http::field::expect);
    http::async_write(stream_, *answer, [me = shared_from_this(), answer](Code error, std::size_t) {
      if (!error) me->read_body();
    });
  }

  void take() {
    request_.body = std::move(parser_->get().body());
    beast::get_lowest_layer(stream_).expires_never();  // an answer takes what it takes
    server_.settings.on_request(std::exchange(request_, {}), reply());
  }

  Reply reply() {
    keeps_alive_ = parser_->is_done() && parser_->keep_alive();
    return [me = shared_from_this()](WebAnswer answer) { me->write(std::move(answer)); };
  }

  void write(WebAnswer answer) {
    const auto out = std::make_shared<http::response<http::string_body>>();
    out->version(version_);
    out->result(static_cast<unsigned>(answer.status));
    out->keep_alive(keeps_alive_);
    out->set(http::field::content_type, answer.type);
    for (const auto& [name, value] : answer.headers) out->insert(name, value);
    for (const auto& [name, value] : headers_) out->insert(name, value);
    add_security_headers(*out, server_.settings.is_https);
    out->content_length(answer.body.size());
    if (!is_head_) out->body() = std::move(answer.body);
    beast::get_lowest_layer(stream_).expires_after(ms(request_timeout * 4));
    http::async_write(stream_, *out, [me = shared_from_this(), out](Code error, std::size_t) {
      me->ticket_.reset();
      me->slot_->set_idle(true);
      if (error) return;
      if (me->keeps_alive_) return me->read();
      if (me->parser_->is_done()) return me->end();
      beast::get_lowest_layer(me->stream_).expires_after(ms(request_timeout));
      me->stop_sending();
      me->discard(16 * web_body_bytes);  // more than any file that the command line takes
    });
  }

  /// Closing with unread input resets the connection, and the client may then lose the refusal.
  void discard(std::size_t bytes_left) {
    buffer_.clear();
    stream_.async_read_some(buffer_.prepare(web_header_bytes),
                            [me = shared_from_this(), bytes_left](Code error, std::size_t size) {
                              if (error || size >= bytes_left) return me->end();
                              me->discard(bytes_left - size);
                            });
  }

  /// Of what cannot be read; whoever only went away is told nothing.
  void refuse(const Code& error) {
    keeps_alive_ = false;
    is_head_ = false;
    if (error == http::error::header_limit) return complain(431, "the header is too long");
    if (error == http::error::body_limit) return complain(413, "the request is too long");
    const bool is_garbled =
        error.category() == http::make_error_code(http::error::bad_method).category() &&
        error != http::error::end_of_stream && error != http::error::partial_message;
    if (is_garbled) return complain(400, "not an HTTP request: " + error.message());
    end();
  }
  void complain(int status, const std::string& text) {
    write({status,
           "application/json",
           nlohmann::json{{"code", "bad_request"}, {"text", text}}.dump(),
           {{"Connection", "close"}}});
  }

  void stop_sending() {
    Code ignored;
    if (!stream_.secure()) {
      stream_.next_layer().socket().shutdown(Tcp::socket::shutdown_send, ignored);
    }
  }
  void end() {
    stop_sending();
    beast::get_lowest_layer(stream_).close();
  }

  WebStream stream_;
  Server& server_;
  std::unique_ptr<Connections::Slot> slot_;
  std::unique_ptr<Budgets::Ticket> ticket_;  ///< from a request's header to the end of its reply
  asio::steady_timer delay_;
  std::string from_;
  WebRequest request_;
  Headers headers_;
  /// Also limits the trailer of a chunked body: Beast throws on a field of 64 KiB.
  beast::flat_buffer buffer_{2 * web_header_bytes};
  std::optional<http::request_parser<http::string_body>> parser_;
  unsigned version_ = 11;
  bool keeps_alive_ = false, is_head_ = false;
};

}  // namespace

Server::Server(WebSettings wanted) : settings(std::move(wanted)), connections(connections_max()) {
  budgets.on_slowed = settings.on_slowed;
  connections.on_limit = [this](const std::string& address) {
    budgets.report({address}, "connections", steady_now());
  };
}

void serve_connection(WebStream stream, Server& server, std::string from) {
  std::make_shared<Exchange>(std::move(stream), server, std::move(from))->begin();
}

std::string percent_decoded(std::string_view text) { return decoded(text, false); }

}  // namespace vigie::board
