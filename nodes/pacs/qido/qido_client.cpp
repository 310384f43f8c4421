#include "nodes/pacs/qido/qido_client.hpp"

#include <fmt/core.h>

#include <utility>

#include "messages/support/text.hpp"
#include "nodes/pacs/qido/dicom_json.hpp"

namespace vigie::pacs {
namespace {

using imaging::SearchKind;

Result<imaging::Page> page_in(const http::Reply& reply, SearchKind kind) {
  if (!reply.body) return reply.body.error();
  const long status = reply.status;
  if (status == 200 || status == 204 || status == 206) {
    auto page = parse_page(kind, *reply.body);
    // DICOM PS3.18 prescribes the text. Its older editions capitalise "additional".
    if (page)
      page->has_more = reply.warnings.contains("additional results") ||
                       reply.warnings.contains("Additional results");
    return page;
  }
  const auto error = [&](Errc code, const char* text) {
    return Error{code, fmt::format("HTTP {}: {}", status, text)};
  };
  if (status == 429 || (status == 503 && reply.retry_after > 0_ms)) {
    return error(
        Errc::busy,
        "the PACS throttles the gateway, which waits; if this recurs, lower `requests_per_second`");
  }
  if (status == 401 || status == 403)
    return error(Errc::unauthorised, "the PACS refuses the password or token");
  if (status >= 500) return error(Errc::unreachable, "read the PACS's own log");
  if (status == 400)
    return error(Errc::bad_value, "the PACS refuses this search; read its own log");
  return error(Errc::bad_value, "check that `url` is the DICOMweb root");
}

}  // namespace

std::string qido_target(const imaging::PageQuery& query, bool asks_extras) {
  std::vector<std::string> values, fields;
  for (const std::string& value : query.values) values.push_back(http::percent_encoded(value));
  const auto ask_for = [&](const std::vector<imaging::Tag>& tags) {
    for (const imaging::Tag tag : tags) fields.push_back(fmt::format("{:08X}", tag));
  };
  ask_for(attributes_of(query.kind));
  if (asks_extras) ask_for(extra_attributes_of(query.kind));
  const std::string page = fmt::format("includefield={}&limit={}&offset={}",
                                       support::join(fields, ","), query.limit, query.offset);
  if (query.kind >= SearchKind::series) {
    return fmt::format("studies/{}/{}?{}", support::join(values, "/series/"),
                       search_name(query.kind), page);
  }
  return fmt::format("studies?{}={}{}&{}", search_name(query.kind),
                     support::join(values, query.kind == SearchKind::dates ? "-" : ","),
                     query.dates.empty() ? "" : "&StudyDate=" + query.dates, page);
}

void QidoClient::send(std::uint64_t request, const imaging::PageQuery& query) {
  pending_.emplace(request, Pending{query, !refuses_extras_[query.kind]});
  start_pending();
}

void QidoClient::start_pending() {
  const bool uses_oauth = !access_.token_url.empty();
  for (auto& [request, pending] : pending_) {
    if (pending.is_sent) continue;
    const Result<std::string> secret = uses_oauth ? token_.get()
                                       : access_.secret_file.empty()
                                           ? std::string()
                                           : settings::read_pacs_secret(access_.secret_file);
    if (uses_oauth && secret && secret->empty()) return;
    pending.is_sent = true;
    if (!secret) {
      http_.fail(request, secret.error());
      continue;
    }
    if (uses_oauth) pending.token = *secret;
    http_.send(request, {access_.url + '/' + qido_target(pending.query, pending.asks_extras),
                         access_.user, *secret, "", "application/dicom+json"});
  }
}

/// A refused request is tried once with a new token, and once without the extra attributes.
bool QidoClient::should_repeat(Pending& pending, const http::Reply& reply) {
  if (reply.status == 401 && !pending.token.empty()) {
    return !std::exchange(pending.was_unauthorised, true) && token_.discard(pending.token);
  }
  if (reply.status / 100 == 2 && !pending.asks_extras) refuses_extras_[pending.query.kind] = true;
  return reply.status == 400 && std::exchange(pending.asks_extras, false);
}

std::vector<imaging::PageReply> QidoClient::take_replies() {
  std::vector<imaging::PageReply> replies;
  token_.poll();
  for (const http::Reply& reply : http_.take_replies()) {
    Pending& pending = pending_.at(reply.request);
    pending.is_sent = false;
    const int repeats = pending.repeats++;
    if (should_repeat(pending, reply)) continue;
    replies.push_back(
        {reply.request, page_in(reply, pending.query.kind), reply.retry_after, repeats});
    pending_.erase(reply.request);
  }
  start_pending();
  return replies;
}

}  // namespace vigie::pacs
