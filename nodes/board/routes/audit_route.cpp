// POST audit, for auditors. Each node checks the role again, and records the query.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/rules/confinement.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/audit/record.hpp"
#include "nodes/audit/search.hpp"
#include "nodes/board/connection/users.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/audit_labels.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

struct AuditCriteria {
  audit::PageRequest filters;
  std::string kind;  ///< empty: all but the trail's own bookkeeping
  std::size_t size = 100;
  std::string page;  ///< a bookmark of audit::Search; empty: the first page
};

/// One query of the audit trail. Each node has a trail of its own, so the query connects to every
/// centre under the auditor's key.
class AuditQuery {
 public:
  /// Starts the query. `done` runs once, from the event loop, and may destroy this object.
  AuditQuery(Loop& loop, const Users& users, const link::KeyPair& keys,
             std::shared_ptr<const Directory> directory, AuditCriteria criteria,
             std::function<void()> done);

  /// Once, after `done`.
  Json take_reply(Language language);

 private:
  struct Centre {
    std::unique_ptr<UserConnection> connection;
    bool is_busy = false;
  };
  void advance_soon();
  void advance();
  bool is_reply_due() const;
  void ask(SiteId site, const audit::PageRequest& request);
  void take(SiteId site, const Result<audit::Page>& page);
  std::string problem_of(const Site& site) const;

  Loop& loop_;
  std::shared_ptr<const Directory> directory_;
  AuditCriteria criteria_;
  std::function<void()> done_;
  std::map<SiteId, Centre> centres_;  ///< the members that board.toml lists
  audit::Search search_{{}, {}};
  std::vector<audit::FoundLine> found_;
  BootTime began_ = client::boot_now();
  Waiting advancing_;
};

constexpr Millis audit_connect_timeout{3'000};
constexpr Millis audit_timeout{15'000};        ///< then the reply has what was found, and `next`
constexpr Millis audit_newest_timeout{1'000};  ///< the same, once recent lines were found
constexpr std::size_t audit_size_max = 1'000;

bool is_audit_kind(const std::string& name) {
  for (int kind = 0; kind <= static_cast<int>(AuditKind::trail); ++kind) {
    if (audit::name_of(static_cast<AuditKind>(kind)) == name) return true;
  }
  return false;
}

Result<void> read_text_criterion(const std::string& key, const std::string& text,
                                 const Directory& directory, AuditCriteria& criteria) {
  audit::PageRequest& filters = criteria.filters;
  if (key == "exam") {
    const auto exam = typed_exam_number(directory, text);
    if (!exam) return field_error(key, "must be an exam number such as LYS-7K2Q");
    filters.exams = {*exam};
  } else if (key == "order") {
    if (text.size() > limits::name_bytes) return field_error(key, "must have at most 128 bytes");
    filters.order = text;
  } else if (key == "hospital") {
    filters.hospital = audit::hospital_named(directory, text);
    if (!filters.hospital) return field_error(key, "no such hospital");
  } else if (key == "kind") {
    if (!is_audit_kind(text)) return field_error(key, "no such kind");
    criteria.kind = text;
  } else if (key == "page") {
    criteria.page = text;
  } else {
    const auto at = support::parse_timestamp(text);
    if (!at || at->value < 0)
      return field_error(key, "must be a timestamp such as 2026-11-23T00:00+01:00");
    (key == "from" ? filters.from : filters.until) = *at;
  }
  return {};
}

/// @errors bad_value, with the field in `about`.
Result<AuditCriteria> audit_criteria_in(const Json& body, const Directory& directory) {
  AuditCriteria criteria;
  for (const auto& entry : body.items()) {
    const std::string& key = entry.key();
    const Json& value = entry.value();
    if (value.is_null() || value == "") continue;
    if (key == "person_id") {
      criteria.filters.person = PersonId{id_in(value)};
      if (!criteria.filters.person) return field_error(key, "must be a person's id");
    } else if (key == "with_reason" || key == "newest_first") {
      if (!value.is_boolean()) return field_error(key, "must be true or false");
      (key == "with_reason" ? criteria.filters.with_reason : criteria.filters.newest_first) =
          value.get<bool>();
    } else if (key == "size") {
      criteria.size = id_in(value);
      if (criteria.size < 1 || criteria.size > audit_size_max)
        return field_error(key, "must be from 1 to 1000");
    } else if (!value.is_string()) {
      return field_error(key, "must be a string");
    } else if (auto read = read_text_criterion(key, value.get<std::string>(), directory, criteria);
               !read) {
      return read.error();
    }
  }
  const audit::PageRequest& filters = criteria.filters;
  if (filters.until && filters.until <= filters.from)
    return field_error("until", "must be after `from`");
  if (!filters.exams.empty() && !filters.order.empty())
    return field_error("order", "give either `exam` or `order`");
  if (!audit::Search(filters, {}).resume(criteria.page))
    return field_error("page", "must be `next` of the previous reply");
  return criteria;
}

AuditQuery::AuditQuery(Loop& loop, const Users& users, const link::KeyPair& keys,
                       std::shared_ptr<const Directory> directory, AuditCriteria criteria,
                       std::function<void()> done)
    : loop_(loop),
      directory_(std::move(directory)),
      criteria_(std::move(criteria)),
      done_(std::move(done)) {
  for (const Site& site : directory_->sites) {
    if (site.membership == Membership::removed) continue;
    auto connection = users.make_connection(keys, site.name);
    if (connection) centres_[site.id].connection = std::move(connection);
  }
  std::vector<SiteId> sites;
  for (const auto& [site, centre] : centres_) sites.push_back(site);
  search_ = {criteria_.filters, sites, [kind = criteria_.kind](const audit::Line& line) {
               return kind.empty() ? line.kind != "witness" && line.kind != "trail"
                                   : line.kind == kind;
             }};
  if (!criteria_.page.empty()) search_.resume(criteria_.page);
  advance_soon();
}

/// From a timer, because a connection must not be destroyed within its own callback.
void AuditQuery::advance_soon() {
  advancing_ = loop_.after(0_ms, [this] { advance(); });
}

void AuditQuery::advance() {
  while (found_.size() < criteria_.size && search_.front()) found_.push_back(search_.pop());
  if (!is_reply_due()) {
    for (const auto& [site, centre] : centres_) {
      const auto request = search_.request(site);
      if (request && !centre.is_busy) ask(site, *request);
    }
    return;
  }
  if (std::ranges::any_of(centres_, [](const auto& one) { return one.second.is_busy; })) return;
  std::exchange(done_, nullptr)();
}

bool AuditQuery::is_reply_due() const {
  const bool is_full = search_.front() != nullptr;
  const bool has_recent = search_.is_newest_first() && !found_.empty();
  const Millis timeout = has_recent ? audit_newest_timeout : audit_timeout;
  return is_full || search_.is_done() || client::boot_now() - began_ >= timeout;
}

void AuditQuery::ask(SiteId site, const audit::PageRequest& request) {
  Centre& centre = centres_.at(site);
  centre.is_busy = true;
  const auto send = [this, site, request, &centre](const Result<PersonId>& connected) {
    if (!connected) return take(site, Error{Errc::unreachable, {}});
    centre.connection->ask(QueryKind::audit, audit::to_json(request),
                           [this, site](const QueryReply& reply) {
                             if (reply.code != Errc::ok) return take(site, Error{reply.code, {}});
                             take(site, audit::parse_page(reply.json));
                           });
  };
  centre.connection->connect(audit_connect_timeout, send);
}

void AuditQuery::take(SiteId site, const Result<audit::Page>& page) {
  centres_.at(site).is_busy = false;
  search_.take(site, page);
  advance_soon();
}

/// Why lines of this centre may be missing, as the API names it; empty: none are.
std::string AuditQuery::problem_of(const Site& site) const {
  if (site.membership == Membership::removed) return "removed";
  if (!centres_.contains(site.id)) return "not_listed";
  const auto error = search_.error(site.id);
  if (!error) return search_.is_too_broad() ? "order_too_broad" : "";
  if (error->code == Errc::unauthorised) return "refused";
  if (error->code == Errc::corrupt) return "damaged";
  const bool is_away = error->code == Errc::unreachable || client::is_temporary(error->code);
  return is_away ? "unreachable" : "unreadable";
}

Json AuditQuery::take_reply(Language language) {
  Json records = Json::array(), missing = Json::array();
  std::map<SiteId, std::string> names;
  for (const Site& site : directory_->sites) {
    names[site.id] = site.name;
    const std::string problem = problem_of(site);
    if (!problem.empty()) missing.push_back({{"centre", site.name}, {"why", problem}});
  }
  if (search_.is_newest_first()) audit::sort_newest_first(found_);
  for (const audit::FoundLine& line : found_) {
    replies::AuditRecord record =
        audit::record_of(*directory_, names[line.site], *audit::parse_line(line.text));
    add_audit_labels(record, language);
    records.push_back(replies::to_json(record));
  }
  Json reply = {{"records", std::move(records)},
                {"next", search_.is_done() ? "" : search_.bookmark()},
                {"missing", std::move(missing)}};
  if (search_.is_newest_first()) reply["newest_first"] = true;
  return reply;
}

/// Each connects to every centre.
constexpr std::size_t audit_queries_max = 4;

class AuditRoute {
 public:
  void start(const Call& call) {
    const auto criteria = audit_criteria_in(call.body, call.directory());
    if (!criteria) return call.reply(field_refusal(call.request, criteria.error()));
    const EstablishmentId asked = criteria->filters.hospital;
    const auto own = room::confined_to(call.directory(), call.user.person, Role::auditor);
    if (asked && own && asked != own) return call.refuse({Errc::unauthorised, {}});
    if (running_.size() >= audit_queries_max) return call.refuse_queue_full();
    const std::uint64_t number = next_++;
    running_[number] = std::make_unique<AuditQuery>(
        call.board.loop, call.board.logins.users(), call.user.keys, call.board.names.directory(),
        *criteria, [this, number, call] { finish(number, call); });
  }

 private:
  void finish(std::uint64_t number, const Call& call) {
    const auto query = running_.extract(number);
    WebAnswer why;
    if (!call.board.logins.authenticate(call.request, why)) return call.reply(why);
    call.answer(query.mapped()->take_reply(language_of(call.request)));
  }

  std::map<std::uint64_t, std::unique_ptr<AuditQuery>> running_;
  std::uint64_t next_ = 1;
};

}  // namespace

void add_audit_route(Routes& routes, Services&) {
  routes.add("POST", "audit", [route = std::make_shared<AuditRoute>()](const Call& call) {
    if (call.roles().contains(Role::auditor)) return route->start(call);
    // The node refuses it too, and so records the attempt.
    call.ask_raw({0, QueryKind::audit, "{}", {}}, [](const Call& resumed, const QueryReply&) {
      resumed.refuse(403, "unauthorised", "only an auditor may read the audit trail",
                     "seul un auditeur peut lire le journal d'audit");
    });
  });
}

}  // namespace vigie::board
