#include "nodes/board/http/web.hpp"

#include <unistd.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cerrno>
#include <optional>

#include "nodes/board/http/web_connection.hpp"
#include "nodes/board/http/web_stream.hpp"

namespace vigie::board {
namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;

/// Called back until it is dropped, whatever the callback does.
class Timer : public std::enable_shared_from_this<Timer> {
 public:
  explicit Timer(asio::io_context& io) : timer_(io) {}
  void begin(Millis delay, std::function<void()> work) {
    timer_.expires_after(ms(std::max(delay, Millis{0})));
    timer_.async_wait([me = weak_from_this(), work = std::move(work)](Code error) {
      if (!error && !me.expired()) work();
    });
  }

 private:
  asio::steady_timer timer_;
};

class Watched : public std::enable_shared_from_this<Watched> {
 public:
  Watched(asio::io_context& io, int descriptor, std::function<void()> work)
      : descriptor_(io, ::dup(descriptor)), work_(std::move(work)) {}
  void begin() {
    descriptor_.async_wait(asio::posix::stream_descriptor::wait_read,
                           [me = weak_from_this()](Code error) {
                             const auto here = me.lock();
                             if (error || !here) return;
                             here->work_();
                             here->begin();
                           });
  }

 private:
  asio::posix::stream_descriptor descriptor_;  ///< a copy: its owner's may be closed at any time
  std::function<void()> work_;
};

class BeastWeb : public Web {
 public:
  explicit BeastWeb(WebSettings settings)
      : server_(std::move(settings)), signals_(io_, SIGINT, SIGTERM), accepting_(io_) {}

  Result<void> listen() {
    const WebSettings& wish = server_.settings;
    Code error;
    const auto address = asio::ip::make_address(wish.host, error);
    if (error) return bad_value("listen: " + wish.host + ": not an IP address");
    if (!wish.certificate.empty()) {
      const auto secured = renew_certificate();
      if (!secured) return secured;
    }
    const Tcp::endpoint where{address, wish.port};
    acceptor_.emplace(io_);
    acceptor_->open(where.protocol(), error);
    if (!error) acceptor_->set_option(asio::socket_base::reuse_address(true), error);
    if (!error && address.is_v6()) acceptor_->set_option(asio::ip::v6_only(false), error);
    if (!error) acceptor_->bind(where, error);
    if (!error) acceptor_->listen(asio::socket_base::max_listen_connections, error);
    if (error) {
      const bool is_missing = error.value() == EADDRNOTAVAIL || error.value() == ENODEV;
      const Errc other = is_missing ? Errc::unreachable : Errc::io_error;
      return Error{
          error == asio::error::address_in_use ? Errc::port_in_use : other,
          settings::text_of(settings::Endpoint{wish.host, wish.port}) + ": " + error.message()};
    }
    return {};
  }

  std::uint16_t port() const override { return acceptor_->local_endpoint().port(); }
  void run() override {
    signals_.async_wait([this](Code error, int) {
      if (!error) io_.stop();
    });
    accept();
    io_.run();
  }
  void stop() override { io_.stop(); }

  void post(std::function<void()> work) override { asio::post(io_, std::move(work)); }
  Waiting after(Millis delay, std::function<void()> work) override {
    const auto timer = std::make_shared<Timer>(io_);
    timer->begin(delay, std::move(work));
    return timer;
  }
  Waiting watch(int descriptor, std::function<void()> work) override {
    const auto watched = std::make_shared<Watched>(io_, descriptor, std::move(work));
    watched->begin();
    return watched;
  }

  Result<void> renew_certificate() override {
    const WebSettings& wish = server_.settings;
    Code error;
    asio::ssl::context fresh(asio::ssl::context::tls_server);
    fresh.set_options(asio::ssl::context::default_workarounds | asio::ssl::context::no_tlsv1 |
                          asio::ssl::context::no_tlsv1_1,
                      error);
    fresh.use_certificate_chain_file(wish.certificate, error);
    if (error) {
      return Error{Errc::bad_configuration,
                   wish.certificate + ": not a certificate: " + error.message()};
    }
    fresh.use_private_key_file(wish.private_key, asio::ssl::context::pem, error);
    if (error || SSL_CTX_check_private_key(fresh.native_handle()) != 1) {
      return Error{Errc::bad_configuration, wish.private_key + ": not the certificate's key" +
                                                (error ? ": " + error.message() : "")};
    }
    tls_.emplace(std::move(fresh));  // who is connected has the old one still
    return {};
  }

 private:
  void accept() {
    acceptor_->async_accept([this](Code error, Tcp::socket socket) {
      if (error == asio::error::operation_aborted) return;
      if (error) {  // no descriptor left, for example
        accepting_.expires_after(ms(Millis{100}));
        accepting_.async_wait([this](Code) { accept(); });
        return;
      }
      begin(std::move(socket));
      accept();
    });
  }

  void begin(Tcp::socket socket) {
    Code error;
    const auto from = socket.remote_endpoint(error).address().to_string();
    if (error) return;
    socket.set_option(Tcp::no_delay(true), error);
    Plain plain(std::move(socket));
    WebStream wire = tls_ ? WebStream(std::move(plain), *tls_) : WebStream(std::move(plain));
    serve_connection(std::move(wire), server_, from);
  }

  Server server_;
  asio::io_context io_{1};
  asio::signal_set signals_;
  asio::steady_timer accepting_;
  std::optional<asio::ssl::context> tls_;
  std::optional<Tcp::acceptor> acceptor_;
};

}  // namespace

Result<std::unique_ptr<Web>> Web::make(WebSettings settings) {
  auto web = std::make_unique<BeastWeb>(std::move(settings));
  if (const auto listening = web->listen(); !listening) return listening.error();
  return std::unique_ptr<Web>(std::move(web));
}

}  // namespace vigie::board
