// What changes when a reverse proxy stands between the browsers and the board: the client's address
// and the origin of the board's own pages. Also what the pages of other boards may do here.
#pragma once

#include <string>
#include <vector>

#include "config/settings/board_file.hpp"
#include "nodes/board/http/web.hpp"

namespace vigie::board {

/// The peer's address or, if the peer is a trusted proxy, the last address in `forwarded_for` that
/// is not one. Earlier addresses come from the client, which can forge them.
/// @param forwarded_for The values of all X-Forwarded-For headers.
std::string client_address(const std::string& peer, const std::string& forwarded_for,
                           const std::vector<settings::Network>& trusted_proxies);

bool is_trusted_proxy(const std::string& peer,
                      const std::vector<settings::Network>& trusted_proxies);

/// Whether browsers use HTTPS, to the board or to its proxy.
bool is_https(const settings::BoardSettings& settings);

/// True for a request from one of the board's own pages, or from a program that sends no Origin.
bool is_same_origin(const WebRequest& request, const settings::BoardSettings& settings);
/// True for a request from a page of one of the settings' `other_boards`.
bool is_other_board(const WebRequest& request, const settings::BoardSettings& settings);
inline bool is_allowed_origin(const WebRequest& request, const settings::BoardSettings& settings) {
  return is_same_origin(request, settings) || is_other_board(request, settings);
}
/// The CORS headers of any reply: none, except for another board's page. They never allow cookies.
Headers cross_origin_headers(const WebRequest& request, const settings::BoardSettings& settings);
std::string content_security_policy(const settings::BoardSettings& settings);

}  // namespace vigie::board
