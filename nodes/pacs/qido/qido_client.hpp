// HTTP GETs to one DICOMweb server, several at a time, without blocking (libcurl).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "config/settings/pacs/pacs_file.hpp"
#include "messages/types/result.hpp"

namespace vigie::pacs {

struct HttpReply {
  std::uint64_t request = 0;
  /// Empty for 204. An error names the cause, and never the URL, which may hold a patient number.
  Result<std::string> body;
};

/// One thread. Redirects are not followed and no proxy is used, so credentials go only to `url`.
class QidoClient {
 public:
  explicit QidoClient(settings::PacsAccess access);
  ~QidoClient();
  QidoClient(const QidoClient&) = delete;
  QidoClient& operator=(const QidoClient&) = delete;

  /// Reads the password or token from its file each time, so a renewed one needs no restart.
  /// @param target Relative to the DICOMweb root, already percent-encoded.
  void get(std::uint64_t request, const std::string& target);
  /// Advances the transfers. @return Those that have ended.
  std::vector<HttpReply> take_replies();

 private:
  struct Transfers;
  settings::PacsAccess access_;
  std::unique_ptr<Transfers> transfers_;
};

}  // namespace vigie::pacs
