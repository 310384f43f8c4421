// Searches a DICOMweb server by QIDO-RS (DICOM PS3.18 10.6).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/http_client/http_client.hpp"
#include "nodes/pacs/qido/oauth_token.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::pacs {

/// The URL of a page, relative to the DICOMweb root. It may hold a patient number.
std::string qido_target(const imaging::PageQuery& query, bool asks_extras);

/// It reads each secret from its file when it uses it, so a renewed one needs no restart.
class QidoClient : public imaging::Source {
 public:
  explicit QidoClient(const settings::PacsAccess& access)
      : access_(access), http_(http_options(access)), token_(access) {}

  void send(std::uint64_t request, const imaging::PageQuery& query) override;
  std::vector<imaging::PageReply> take_replies() override;

 private:
  struct Pending {
    imaging::PageQuery query;
    bool asks_extras = true, is_sent = false, was_unauthorised = false;
    std::string token = {};
    int repeats = 0;
  };

  void start_pending();
  bool should_repeat(Pending& pending, const http::Reply& reply);

  settings::PacsAccess access_;
  http::Client http_;
  OauthToken token_;
  std::map<std::uint64_t, Pending> pending_;
  std::map<imaging::SearchKind, bool> refuses_extras_;
};

}  // namespace vigie::pacs
