#include "nodes/mllp/certificates.hpp"

#include <filesystem>
#include <set>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr Millis warned_every = 24_h;

std::vector<std::filesystem::path> files_of(const settings::FeedSettings& feed) {
  std::vector<std::filesystem::path> files;
  for (const auto& file :
       {feed.client_ca, feed.server_cert, feed.server_key, feed.client_cert, feed.client_key}) {
    if (!file.empty()) files.push_back(file);
  }
  return files;
}

/// A key that the next start would refuse is refused at once.
Result<void> check_keys(const settings::FeedSettings& feed) {
  for (const auto& key : {feed.server_key, feed.client_key}) {
    const std::string fault =
        key.empty() ? "" : settings::file_fault(key, settings::FileKind::secret);
    if (!fault.empty()) return Error{Errc::bad_configuration, key.string() + ": " + fault};
  }
  return {};
}

bool is_encrypted(const settings::FeedSettings& feed, End end) {
  return end == End::server ? feed.transport == settings::Transport::tls
                            : feed.results && feed.results->tls;
}

Result<std::shared_ptr<TlsContext>> context(const settings::FeedSettings& feed, End end) {
  if (!is_encrypted(feed, end)) return std::shared_ptr<TlsContext>();
  return TlsContext::make(feed, end);
}

}  // namespace

Result<FeedCertificates> Certificates::open(const settings::FeedSettings& feed) {
  const Use use{
      {feed.client_ca, feed.server_cert, feed.server_key, feed.client_cert, feed.client_key},
      is_encrypted(feed, End::server),
      is_encrypted(feed, End::client)};
  auto at = watched_.find(use);
  if (at == watched_.end()) {
    Watched watched{feed};
    if (auto opened = read(watched); !opened) return opened.error();
    if (!watched.contexts.heard && !watched.contexts.told) return FeedCertificates{};
    at = watched_.emplace(use, std::move(watched)).first;
  }
  at->second.feeds.push_back(feed.name);
  set_gauges(at->second, feed.name);
  return at->second.contexts;
}

Result<void> Certificates::read(Watched& watched) {
  const settings::FeedSettings& feed = watched.feed;
  watched.state = settings::state_of(files_of(feed));  // first, so that no later change is missed
  if (auto checked = check_keys(feed); !checked) return checked.error();
  auto heard = context(feed, End::server), told = context(feed, End::client);
  if (!heard) return heard.error();
  if (!told) return told.error();
  if (!*heard && !*told) return {};
  watched.contexts = {std::move(*heard), std::move(*told)};
  watched.in_use.clear();
  for (const auto& [file, gauges] : {std::pair(feed.client_ca, &metrics_.client_ca_ends),
                                     std::pair(feed.server_cert, &metrics_.server_cert_ends),
                                     std::pair(feed.client_cert, &metrics_.client_cert_ends)}) {
    if (const auto found = settings::certificate_in(file))
      watched.in_use.push_back({*found, gauges});
  }
  return {};
}

void Certificates::set_gauges(const Watched& watched, const std::string& feed) {
  for (const auto& [certificate, expiry] : watched.in_use) {
    expiry->of(feed).set(static_cast<double>(certificate.ends.value) / 1000);
  }
}

void Certificates::reload_changed(UtcTime now, bool is_asked, const Renewed& renewed) {
  for (auto& [use, one] : watched_) {
    if (!is_asked && settings::state_of(files_of(one.feed)) == one.state) continue;
    const Result<void> fresh = read(one);
    for (const std::string& feed : one.feeds) {
      if (!fresh) {
        telemetry::log_error("certificates_not_renewed",
                             {{"feed", feed}, {"why", fresh.error().what}});
        continue;
      }
      telemetry::log_info("certificates_renewed", {{"feed", feed}});
      set_gauges(one, feed);
      renewed(feed, one.contexts);
      warned_ = {};
    }
  }
  if (warned_ <= now && now - warned_ < warned_every) return;
  warned_ = now;
  warn(now);
}

void Certificates::warn(UtcTime now) const {
  std::set<std::filesystem::path> told;  // feeds may share them
  for (const auto& [use, one] : watched_) {
    for (const auto& [certificate, expiry] : one.in_use) {
      const std::string words = expiry_warning(certificate, now);
      if (words.empty() || !told.insert(certificate.file).second) continue;
      const auto level = certificate.ends <= now ? telemetry::log_error : telemetry::log_warning;
      level(certificate.ends <= now ? "certificate_ended" : "certificate_ends_soon",
            {{"what", words}});
    }
  }
}

}  // namespace vigie::door
