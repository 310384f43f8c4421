#include "nodes/pacs/cfind/transport.hpp"

#include <dcmtk/dcmtls/tlstrans.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <string>
#include <utility>

#include "messages/types/base/assert.hpp"

namespace vigie::pacs {
namespace {

Result<void> load_certificates(SSL_CTX* context, const settings::PacsAccess& access) {
  if (access.ca_file.empty() ? !SSL_CTX_set_default_verify_paths(context)
                             : !SSL_CTX_load_verify_file(context, access.ca_file.c_str())) {
    return Error{Errc::bad_configuration, "`ca_file` is not a readable PEM certificate"};
  }
  if (access.certificate_file.empty()) return {};
  SSL_CTX_set_default_passwd_cb(context, [](char*, int, int, void*) { return 0; });
  if (SSL_CTX_use_certificate_chain_file(context, access.certificate_file.c_str()) == 1 &&
      SSL_CTX_use_PrivateKey_file(context, access.certificate_key_file.c_str(), SSL_FILETYPE_PEM) ==
          1 &&
      SSL_CTX_check_private_key(context) == 1) {
    return {};
  }
  return Error{Errc::bad_configuration,
               "`certificate_file` and `certificate_key_file` are not a PEM certificate and its "
               "key without a passphrase"};
}

}  // namespace

Result<void> Transport::prepare_tls(const settings::PacsAccess& access) {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context(SSL_CTX_new(TLS_client_method()),
                                                                  SSL_CTX_free);
  VIGIE_ASSERT(context != nullptr);
  if (const auto loaded = load_certificates(context.get(), access); !loaded) return loaded;
  tls_.reset(SSL_new(context.get()));
  std::string host = access.dicom->address.host;
  const bool is_set = tls_ && SSL_set_min_proto_version(tls_.get(), TLS1_2_VERSION) == 1 &&
                      SSL_set1_host(tls_.get(), host.c_str()) == 1;
  VIGIE_ASSERT(is_set);
  SSL_set_verify(tls_.get(), SSL_VERIFY_PEER, nullptr);
  // As in libcurl, `ca_file` need not be a root.
  X509_VERIFY_PARAM_set_flags(SSL_get0_param(tls_.get()), X509_V_FLAG_PARTIAL_CHAIN);
  if (host.find_first_not_of("0123456789.") != std::string::npos) {
    SSL_ctrl(tls_.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data());
  }
  return {};
}

DcmTransportConnection* Transport::createConnection(DcmNativeSocketType socket, OFBool has_tls) {
  const int on = 1;  // DCMTK writes a message in pieces, which would otherwise wait 40 ms
  ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const std::lock_guard lock(mutex_);
  socket_ = ::dup(socket);
  if (socket_ < 0) return nullptr;
  if (!has_tls) return new DcmTCPConnection(socket);
  SSL_set_fd(tls_.get(), socket);
  return new DcmTLSConnection(socket, tls_.release());
}

void Transport::shut_down() {
  const std::lock_guard lock(mutex_);
  if (socket_ < 0) return;
  ::shutdown(socket_, SHUT_RDWR);
  ::close(std::exchange(socket_, -1));
}

}  // namespace vigie::pacs
