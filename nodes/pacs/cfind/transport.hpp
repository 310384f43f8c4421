// The socket below an association. It replaces DCMTK's own TLS layer, which does not check the
// host name in a certificate, and it lets another thread end a call that blocks.
#pragma once

#include <dcmtk/dcmnet/dcmlayer.h>
#include <openssl/ssl.h>

#include <memory>
#include <mutex>

#include "config/settings/pacs/pacs_file.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::pacs {

class Transport : public DcmTransportLayer {
 public:
  ~Transport() override { shut_down(); }

  /// Before each connection with TLS, so that a renewed certificate needs no restart.
  Result<void> prepare_tls(const settings::PacsAccess& access);
  DcmTransportConnection* createConnection(DcmNativeSocketType socket, OFBool has_tls) override;
  /// Makes every read and write of the present connection fail. Any thread may call it.
  void shut_down();

 private:
  std::unique_ptr<SSL, decltype(&SSL_free)> tls_{nullptr, SSL_free};
  std::mutex mutex_;
  int socket_ = -1;  ///< a duplicate, because DCMTK closes its own descriptor without notice
};

}  // namespace vigie::pacs
