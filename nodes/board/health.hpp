// /healthz, /readyz and /metrics. They need no login, so they name no person and no patient.
// The board also reports its health to the nodes, for the list of problems.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "nodes/board/login/login_service.hpp"
#include "ops/exporter/prometheus_metrics.hpp"

namespace vigie::board {

class Health {
 public:
  explicit Health(LoginService& logins) : logins_(logins), metrics_(logins.settings().site) {}

  /// Nothing: the request is for another path. @param sockets How many WebSockets are open.
  std::optional<WebAnswer> answer(const WebRequest& request, std::size_t sockets);
  /// Once a second.
  void report();
  /// Of the certificate in use; 0: there is none.
  void set_certificate_end(UtcTime end) { certificate_end_ = end; }

 private:
  const std::string& metrics_text(std::size_t sockets);

  LoginService& logins_;
  exporter::PrometheusMetrics metrics_;
  std::size_t resumes_ = 0;  ///< as last counted
  UtcTime certificate_end_;
  bool is_reporting_ = false;
  std::string text_;
  BootTime text_expires_;
};

}  // namespace vigie::board
