#include "nodes/vigie/admin/hl7_file.hpp"

#include "config/settings/settings.hpp"
#include "messages/codec/client_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

/// An ADT message that changes no identity.
bool asks_for_nothing(const hl7::Order& order) {
  return order.action == hl7::Action::nothing || order.action == hl7::Action::update_context;
}

/// The file whose [[feed]]s count; empty: there is none.
fs::path site_file_of(const Place& place, const FeedWish& wish) {
  if (!wish.site_file.empty()) return wish.site_file;
  for (const settings::Centre& centre : place.client.centres) {
    const fs::path file = place.folder() / centre.site / "site.toml";
    if (fs::exists(file)) return file;
  }
  return {};
}

std::vector<settings::FeedSettings> feeds_of(const Directory& directory) {
  std::vector<settings::FeedSettings> feeds;
  for (const Establishment& e : directory.establishments) {
    settings::FeedSettings& feed = feeds.emplace_back();
    feed.name = e.recipients.empty() ? e.name : e.recipients.front();
    feed.establishments = {e.name};
  }
  return feeds;
}

std::string names_of(const std::vector<settings::FeedSettings>& feeds) {
  std::string names;
  for (const auto& feed : feeds) names += (names.empty() ? "" : ", ") + feed.name;
  return names;
}

Errc code_of(hl7::ErrorCode code) {
  switch (code) {
    case hl7::ErrorCode::unknown_key:
      return Errc::unknown_establishment;
    case hl7::ErrorCode::segment_sequence:
      return Errc::malformed;
    default:
      return Errc::bad_value;
  }
}

Error error_of(const hl7::Refusal& refusal) {
  const std::string place = refusal.place.text();
  return {code_of(refusal.code), (place.empty() ? "" : place + ": ") + refusal.text};
}

hl7::Checked<std::vector<hl7::Order>> map(const std::string& message, const hl7::Feed& feed) {
  const auto parsed = hl7::Message::parse(message, feed.charset);
  if (!parsed) return parsed.refusal();
  return hl7::map_message(*parsed, feed, hospital::french_day(utc_now()));
}

/// A door knows the feed by listener and sender; here only what the message names tells.
Result<std::pair<std::string, std::vector<hl7::Order>>> orders_in(
    const std::string& message, const std::vector<hl7::Feed>& feeds) {
  std::vector<hl7::Order> orders;
  std::string by;
  std::string others;
  std::optional<hl7::Refusal> refusal;
  for (const hl7::Feed& feed : feeds) {
    auto mapped = map(message, feed);
    if (mapped) {
      const bool is_anybodys = asks_for_nothing(mapped->front());
      if (is_anybodys) return std::pair{feed.name, std::move(mapped).value()};
      if (by.empty()) orders = std::move(mapped).value();
      (by.empty() ? by : others) += (by.empty() ? "" : ", ") + feed.name;
    } else if (!refusal || refusal->code == hl7::ErrorCode::unknown_key) {
      refusal = mapped.refusal();
    }
  }
  if (!others.empty()) {
    return bad_value("the message fits several feeds (" + by + others +
                     "): choose one with --feed");
  }
  if (by.empty()) return error_of(*refusal);
  return std::pair{by, std::move(orders)};
}

/// The feed that takes the message; else the one that knows its hospital.
const hl7::Feed& feed_of(const std::string& message, const std::vector<hl7::Feed>& feeds) {
  const hl7::Feed* best = nullptr;
  for (const hl7::Feed& feed : feeds) {
    const auto mapped = map(message, feed);
    if (mapped) return feed;
    if (!best && mapped.refusal().code != hl7::ErrorCode::unknown_key) best = &feed;
  }
  return best ? *best : feeds.front();
}

}  // namespace

Result<hl7::MessageFile> read_hl7_file(const fs::path& path) {
  const auto bytes = files::read(path);
  if (!bytes) return Error{Errc::not_found, path.string() + ": cannot be read"};
  if (bytes->size() > hl7_file_bytes_max) {
    return Error{Errc::too_large, path.string() + ": more than 64 MiB"};
  }
  auto file = hl7::split_file(*bytes);
  if (!file) return Error{file.error().code, path.string() + ": " + file.error().what};
  return file;
}

Result<std::vector<hl7::Feed>> feeds_for(const Place& place, const FeedWish& wish) {
  const fs::path file = site_file_of(place, wish);
  auto mode = FederationMode::production;
  auto known = feeds_of(*place.directory);
  if (!file.empty()) {
    auto site = settings::load_site(file);
    if (!site) return site.error();
    if (site->federation != place.client.federation) {
      return Error{Errc::bad_configuration, file.string() + ": belongs to federation " +
                                                site->federation + ", not to " +
                                                place.client.federation};
    }
    known = std::move(site->feeds);
    mode = site->mode;
  }
  std::vector<hl7::Feed> feeds;
  for (const settings::FeedSettings& settings : known) {
    if (!wish.feed.empty() && settings.name != wish.feed) continue;
    hl7::Feed feed = hospital::map_feed(settings, *place.directory, mode);
    if (wish.establishment) {
      std::erase_if(feed.establishments,
                    [&](const auto& e) { return e.id != wish.establishment->id; });
    }
    if (!feed.establishments.empty()) feeds.push_back(std::move(feed));
  }
  // A door knows a hospital by its line. Here only one line that is named, or alone, says as much.
  if (feeds.size() > 1) {
    for (hl7::Feed& feed : feeds) feed.takes_any_name = false;
  }
  if (!feeds.empty()) return feeds;
  const std::string where = file.empty() ? std::string("the directory") : file.string();
  return Error{Errc::not_found, "no such feed in " + where + ", which has: " + names_of(known)};
}

Result<Hl7Request> understand(const std::string& message, const std::vector<hl7::Feed>& feeds,
                              const std::string& federation) {
  auto read = orders_in(message, feeds);
  if (!read) return read.error();
  Hl7Request out{read->first, {}};
  for (hl7::Order& order : read->second) {
    if (asks_for_nothing(order)) {
      return bad_value(
          "the message contains no order; the MLLP listener would only acknowledge it");
    }
    if (order.action != hl7::Action::submit) {
      return bad_value(
          std::string(name_of(order.action)) + " of " + order.request.key.number +
          ": `vigie submit` takes only new orders; send changes to the feed's MLLP listener");
    }
    hospital::complete(order, federation);
    out.submit.message_id = order.message_id;
    out.submit.requests.push_back(std::move(order.request));
  }
  const ClientRequest request{{1}, {1}, {1}, {}, out.submit};
  if (codec::encode_client({request}).size() > limits::client_frame_bytes) {
    return Error{Errc::too_large, "more than " + std::to_string(limits::client_frame_bytes) +
                                      " bytes as one command; send it to the feed's MLLP listener"};
  }
  return out;
}

Explained explain(const std::string& message, const std::vector<hl7::Feed>& feeds) {
  const hl7::Feed& feed = feed_of(message, feeds);
  const auto parsed = hl7::Message::parse(message, feed.charset);
  if (parsed) {
    const hl7::Day today = hospital::french_day(utc_now());
    return {feed.name, hl7::describe(*parsed, feed, today),
            hl7::explain_fields(*parsed, feed, today)};
  }
  const hl7::Refusal& refusal = parsed.refusal();
  return {feed.name, {{"refused", refusal.place.text(), refusal.text}}, {}};
}

std::string message_id_of(const std::string& message) {
  return hl7::read_header(message, std::nullopt).control_id;
}

}  // namespace vigie::cli
