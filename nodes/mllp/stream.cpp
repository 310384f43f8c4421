#include "nodes/mllp/stream.hpp"

#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <utility>

#include "config/settings/values.hpp"
#include "nodes/mllp/socket_address.hpp"

namespace vigie::door {
namespace {

constexpr std::array<unsigned char, 10> session_scope = {'v', 'i', 'g', 'i', 'e',
                                                         '-', 'm', 'l', 'l', 'p'};

std::string tls_error() {
  std::array<char, 160> text{};
  ERR_error_string_n(ERR_get_error(), text.data(), text.size());
  ERR_clear_error();
  return text.data();
}

/// What is wrong with the other's certificate.
std::string fault_of(long verified) {
  const std::string text = X509_verify_cert_error_string(verified);
  switch (verified) {
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
      return "unknown issuer: " + text;
    default:
      return text;
  }
}

/// What the other says of ours (RFC 8446, section 6.2), or OpenSSL of anything else.
std::string complaint_of(unsigned long error) {
  switch (ERR_GET_REASON(error)) {
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
      return "the peer refuses our certificate: certificate purpose";
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
      return "the peer refuses our certificate: expired";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
      return "the peer refuses our certificate: unknown issuer";
    default:
      break;
  }
  const char* reason = ERR_reason_error_string(error);
  return reason != nullptr ? reason : "TLS failed";
}

std::string reason_of(const ssl_st* ssl) {
  const long verified = SSL_get_verify_result(ssl);
  return verified != X509_V_OK ? fault_of(verified) : complaint_of(ERR_peek_error());
}

LinkFault tls_fault(const ssl_st* ssl) {
  const long verified = SSL_get_verify_result(ssl);
  const int reason = ERR_GET_REASON(ERR_peek_error());
  if (verified == X509_V_ERR_CERT_HAS_EXPIRED) return LinkFault::certificate_expired;
  if (verified != X509_V_OK || reason == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE)
    return LinkFault::certificate_refused;
  const bool is_ours =
      reason == SSL_R_TLSV1_ALERT_UNKNOWN_CA || (reason >= SSL_R_SSLV3_ALERT_BAD_CERTIFICATE &&
                                                 reason <= SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN);
  return is_ours ? LinkFault::own_certificate_refused : LinkFault::tls_failed;
}

std::vector<std::string> names_in(const X509* certificate) {
  std::vector<std::string> names;
  const auto add = [&](const ASN1_STRING* text) {
    names.emplace_back(text->data, text->data + text->length);
  };
  const X509_NAME* subject = X509_get_subject_name(certificate);
  for (int i = 0; i < X509_NAME_entry_count(subject); ++i)
    add(X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, i)));
  auto* others = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(others); ++i) {
    const GENERAL_NAME* other = sk_GENERAL_NAME_value(others, i);
    if (other->type == GEN_DNS) add(other->d.dNSName);
  }
  GENERAL_NAMES_free(others);
  return names;
}

/// OpenSSL does not keep a certificate that it refuses.
int keep_refused_names(int verdict, X509_STORE_CTX* store) {
  const void* ssl = X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx());
  auto* names =
      static_cast<std::vector<std::string>*>(SSL_get_ex_data(static_cast<const SSL*>(ssl), 0));
  if (verdict == 0 && names) *names = names_in(X509_STORE_CTX_get0_cert(store));
  return verdict;
}

/// What close() does, whoever calls it: a reset (RST), or a clean end (FIN) after what was sent.
void reset_on_close(int fd, bool on) {
  const linger how{on ? 1 : 0, 0};
  ::setsockopt(fd, SOL_SOCKET, SO_LINGER, &how, sizeof how);
}

/// The other side's certificate must be for the name or address that we meant to reach.
void expect_name(ssl_st* ssl, const std::string& name) {
  if (SocketAddress::of(name, 0)) {
    X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), name.c_str());
  } else {
    SSL_set_tlsext_host_name(ssl, name.c_str());
    SSL_set1_host(ssl, name.c_str());
  }
}

}  // namespace

Result<std::shared_ptr<TlsContext>> TlsContext::make(const settings::FeedSettings& feed, End end) {
  const std::shared_ptr<TlsContext> made(new TlsContext(SSL_CTX_new(TLS_method())));
  SSL_CTX* context = made->context_;
  VIGIE_ASSERT(context != nullptr);
  const auto problem = [&](const std::string& what) {
    return Error{Errc::bad_configuration, "feed " + feed.name + ": " + what + ": " + tls_error()};
  };
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  // MLLP's framing shows a truncated message, so close_notify is not needed.
  SSL_CTX_set_options(context, SSL_OP_IGNORE_UNEXPECTED_EOF);
  // client_ca may be an intermediate CA, without its root.
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                     keep_refused_names);
  const bool has_own = end == End::client && !feed.client_cert.empty();
  const auto& cert = has_own ? feed.client_cert : feed.server_cert;
  const auto& key = has_own ? feed.client_key : feed.server_key;
  const std::string side = has_own ? "client" : "server";
  if (SSL_CTX_use_certificate_chain_file(context, cert.c_str()) != 1) {
    return problem(side + "_cert " + cert.string());
  }
  // The check sees what the line before it does not: a key of another kind than the certificate's.
  if (SSL_CTX_use_PrivateKey_file(context, key.c_str(), SSL_FILETYPE_PEM) != 1 ||
      SSL_CTX_check_private_key(context) != 1) {
    return problem(side + "_key " + key.string());
  }
  if (SSL_CTX_load_verify_locations(context, feed.client_ca.c_str(), nullptr) != 1) {
    return problem("client_ca " + feed.client_ca.string());
  }
  SSL_CTX_set_client_CA_list(context, SSL_load_client_CA_file(feed.client_ca.c_str()));
  // Without it OpenSSL ends every resumed session of a sender that has shown a certificate.
  SSL_CTX_set_session_id_context(context, session_scope.data(), session_scope.size());
  return made;
}

TlsContext::~TlsContext() { SSL_CTX_free(context_); }

Stream::Stream(int fd, End end, const std::shared_ptr<TlsContext>& tls,
               const std::string& peer_name)
    : fd_(fd), closes_cleanly_(end == End::client), tls_(tls) {
  if (end == End::server) reset_on_close(fd, true);
  if (!tls) return;
  ssl_ = SSL_new(tls->context());
  VIGIE_ASSERT(ssl_ != nullptr && SSL_set_fd(ssl_, fd) == 1);
  SSL_set_ex_data(ssl_, 0, &refused_names_);
  if (end == End::server) {
    SSL_set_accept_state(ssl_);
  } else {
    SSL_set_connect_state(ssl_);
    expect_name(ssl_, peer_name);
  }
}

Stream::~Stream() {
  if (ssl_ != nullptr) {
    ERR_clear_error();
    // Who speaks TLS and is turned away is told why, in an alert that a reset could overtake.
    const bool greeted = SSL_get_current_cipher(ssl_) != nullptr;
    if (!is_ready() && greeted) reset_on_close(fd_, false);
    if (is_ready() && closes_cleanly_) SSL_shutdown(ssl_);
    ERR_clear_error();
    SSL_free(ssl_);
  }
  ::close(fd_);
}

void Stream::all_is_answered() {
  closes_cleanly_ = true;
  reset_on_close(fd_, false);
}

bool Stream::is_ready() const { return ssl_ == nullptr || SSL_is_init_finished(ssl_) == 1; }

UtcTime Stream::certificate_ends() const {
  const X509* peer = ssl_ != nullptr ? SSL_get0_peer_certificate(ssl_) : nullptr;
  std::tm ends{};
  if (peer == nullptr || ASN1_TIME_to_tm(X509_get0_notAfter(peer), &ends) != 1) return {};
  return {::timegm(&ends) * 1000};
}

std::vector<std::string> Stream::certificate_names() const {
  const X509* peer = ssl_ != nullptr ? SSL_get0_peer_certificate(ssl_) : nullptr;
  return peer != nullptr ? names_in(peer) : refused_names_;
}

bool Stream::is_stalled() const {
  tcp_info info{};
  socklen_t size = sizeof info;
  return ::getsockopt(fd_, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 && info.tcpi_retransmits >= 5;
}

bool Stream::is_drained() const {
  int unacknowledged = 0;
  return ::ioctl(fd_, SIOCOUTQ, &unacknowledged) != 0 || unacknowledged == 0;
}

void Stream::end_output() {
  if (ssl_ != nullptr) {
    SSL_shutdown(ssl_);
    ERR_clear_error();
  }
  ::shutdown(fd_, SHUT_WR);
}

void Stream::abandon() {
  if (!is_drained()) reset_on_close(fd_, true);
}

bool Stream::read(std::string& into, std::size_t bytes_max) {
  if (ssl_ != nullptr) return read_tls(into, bytes_max);
  std::array<char, 64 * 1024> chunk;
  for (std::size_t total = 0; total < bytes_max;) {
    const ssize_t got = ::recv(fd_, chunk.data(), std::min(chunk.size(), bytes_max - total), 0);
    if (got == 0) return false;
    if (got < 0) return errno == EAGAIN || errno == EINTR;
    into.append(chunk.data(), static_cast<std::size_t>(got));
    total += static_cast<std::size_t>(got);
  }
  return true;
}

bool Stream::read_tls(std::string& into, std::size_t bytes_max) {
  std::array<char, 16 * 1024> chunk;
  // All that OpenSSL holds must be taken: the descriptor would not tell of it again.
  while (true) {
    ERR_clear_error();
    const int got = SSL_read(ssl_, chunk.data(), static_cast<int>(chunk.size()));
    if (got <= 0) return again(got) && flush();
    into.append(chunk.data(), static_cast<std::size_t>(got));
    if (into.size() >= bytes_max && SSL_pending(ssl_) == 0) return true;
  }
}

bool Stream::again(int outcome) {
  const int error = SSL_get_error(ssl_, outcome);
  tls_wants_write_ = error == SSL_ERROR_WANT_WRITE;
  if (error == SSL_ERROR_SSL && failure_.empty()) {
    failure_ = reason_of(ssl_);
    fault_ = tls_fault(ssl_);
  }
  return error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE;
}

bool Stream::write(std::string_view bytes) {
  out_.erase(0, std::exchange(sent_, 0));
  out_.append(bytes);
  return flush();
}

bool Stream::flush() {
  while (sent_ < out_.size()) {
    const char* from = out_.data() + sent_;
    const std::size_t left = std::min(out_.size() - sent_, bytes_per_call);
    if (ssl_ != nullptr) {
      ERR_clear_error();
      const int put = SSL_write(ssl_, from, static_cast<int>(left));
      if (put <= 0) return again(put);
      sent_ += static_cast<std::size_t>(put);
    } else {
      const ssize_t put = ::send(fd_, from, left, MSG_NOSIGNAL);
      if (put < 0) return errno == EAGAIN || errno == EINTR;
      sent_ += static_cast<std::size_t>(put);
    }
  }
  return true;
}

std::uint32_t Stream::wanted(bool reading) const {
  // Under TLS what waits may wait for bytes to read (a handshake): OpenSSL says which.
  const bool writing = ssl_ != nullptr ? tls_wants_write_ : unsent() > 0;
  return (reading ? static_cast<std::uint32_t>(EPOLLIN) : 0u) |
         (writing ? static_cast<std::uint32_t>(EPOLLOUT) : 0u);
}

Result<int> listen_on(const settings::Endpoint& endpoint) {
  const auto failure = [&](int error) {
    const Errc code = error == EADDRINUSE                         ? Errc::port_in_use
                      : error == EADDRNOTAVAIL || error == ENODEV ? Errc::unreachable
                                                                  : Errc::bad_configuration;
    return Error{code,
                 "MLLP listener " + settings::text_of(endpoint) + ": " + std::strerror(error)};
  };
  const auto address = SocketAddress::of(endpoint.host, endpoint.port);
  if (!address) return Error{Errc::bad_configuration, "not an IP address: " + endpoint.host};
  const int fd = ::socket(address->family(), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (fd < 0) return failure(errno);
  const int on = 1, off = 0;
  ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  // A feed has one address, so [::] must serve both families, whatever the system's default is.
  if (address->family() == AF_INET6) ::setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
  // After a restart all hospitals of a shared listener connect at once.
  if (::bind(fd, address->get(), address->size) == 0 && ::listen(fd, SOMAXCONN) == 0) return fd;
  const int error = errno;
  ::close(fd);
  return failure(error);
}

std::uint16_t port_of(int fd) {
  SocketAddress address;
  ::getsockname(fd, address.get(), &address.size);
  return address.port();
}

void reset(int fd) {
  reset_on_close(fd, true);
  ::close(fd);
}

void prepare(int fd) {
  const int on = 1;
  const int idle_s = 60;
  const int between_s = 10;
  const int count = 3;
  ::setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_s, sizeof idle_s);
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &between_s, sizeof between_s);
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPCNT, &count, sizeof count);
  ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

}  // namespace vigie::door
