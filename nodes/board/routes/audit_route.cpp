// POST audit, for auditors. Each node checks the role again, and records the query.
#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/rules/confinement.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/audit/pages.hpp"
#include "nodes/audit/record.hpp"
#include "nodes/board/connection/users.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/audit_labels.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

// Collects one centre's audit lines for one reply of POST audit. Pure: the caller fetches the
// pages.
//
// A node returns its trail oldest first, in pages that begin at a cursor. A reply may end within a
// page, so a position is a cursor and the number of that page's lines that were already returned.

struct TrailPosition {
  SiteId site;
  audit::Cursor cursor;
  std::uint64_t skipped = 0;
  bool operator==(const TrailPosition&) const = default;
};

class TrailReader {
 public:
  struct Line {
    std::string time, text;
    TrailPosition position;
  };

  /// @param kind Empty: all but the trail's own bookkeeping. @param wanted The number of lines.
  TrailReader(TrailPosition start, std::string kind, std::size_t wanted)
      : next_(start), kind_(std::move(kind)), wanted_(wanted) {}

  bool needs_page() const { return !is_last_ && problem_.empty() && lines.size() <= wanted_; }
  const audit::Cursor& cursor() const { return next_.cursor; }
  void take(const audit::Page& page);
  void fail(std::string problem) { problem_ = std::move(problem); }

  /// Why lines may be missing, as the API names it; empty: none are.
  std::string problem() const { return problem_.empty() && has_damage_ ? "damaged" : problem_; }
  /// Where the first line of `lines`, or else the unread part, begins. Nothing: there is no more.
  std::optional<TrailPosition> rest() const;

  std::deque<Line> lines;

 private:
  TrailPosition next_;
  std::string kind_, problem_;
  std::size_t wanted_;
  bool is_last_ = false, has_damage_ = false;
};

/// The API's `page`: "SITE.FILE.OFFSET.SKIPPED" for each centre that has more lines, joined by '-'.
std::string page_text(const std::vector<TrailPosition>& positions) {
  std::string text;
  for (const TrailPosition& at : positions) {
    text += fmt::format("{}{}.{}.{}.{}", text.empty() ? "" : "-", at.site.value, at.cursor.file,
                        at.cursor.offset, at.skipped);
  }
  return text;
}

/// Nothing: `text` is not of that form.
std::optional<std::vector<TrailPosition>> positions_in(const std::string& text) {
  std::vector<std::uint64_t> numbers;
  for (const std::string& part : support::split(text, ".-")) {
    const auto number = audit::number_in(part);
    if (!number) return std::nullopt;
    numbers.push_back(*number);
  }
  std::vector<TrailPosition> positions;
  for (std::size_t i = 0; i + 4 <= numbers.size(); i += 4) {
    positions.push_back({SiteId{static_cast<SiteId::rep>(numbers[i])},
                         {numbers[i + 1], numbers[i + 2]},
                         numbers[i + 3]});
  }
  return page_text(positions) == text ? std::optional(positions) : std::nullopt;
}

void TrailReader::take(const audit::Page& page) {
  if (!page.is_last && audit::cursor_after(page) == next_.cursor) return fail("unreadable");
  has_damage_ = has_damage_ || page.damaged > 0;
  for (std::uint64_t i = next_.skipped; i < page.lines.size(); ++i) {
    const auto line = audit::parse_line(page.lines[i]);
    if (!line) continue;
    const bool is_wanted =
        kind_.empty() ? line->kind != "witness" && line->kind != "trail" : line->kind == kind_;
    if (is_wanted)
      lines.push_back({std::string(line->time), page.lines[i], {next_.site, next_.cursor, i}});
  }
  next_ = {next_.site, audit::cursor_after(page), 0};
  is_last_ = page.is_last;
}

std::optional<TrailPosition> TrailReader::rest() const {
  if (!lines.empty()) return lines.front().position;
  return is_last_ ? std::nullopt : std::optional(next_);
}

// One query of the audit trail. Each node has a trail of its own, so the query connects to every
// centre under the auditor's key, and merges their lines.

struct AuditCriteria {
  audit::PageRequest filters;
  std::string kind;
  std::size_t size = 100;
  std::vector<TrailPosition> page;  ///< empty: the start of every trail
};

class AuditQuery {
 public:
  /// Starts the query. `done` runs once, from the event loop, and may destroy this object.
  AuditQuery(Loop& loop, const Users& users, const link::KeyPair& keys,
             std::shared_ptr<const Directory> directory, AuditCriteria criteria,
             std::function<void()> done);

  /// `records`, `next` and `missing`. Once, after `done`.
  Json take_reply(Language language);

 private:
  struct Centre {
    std::string name;
    TrailPosition start;
    std::unique_ptr<UserConnection> connection;  ///< null: board.toml does not list it
    std::optional<TrailReader> reader;
    std::string problem;
    bool is_busy = false;
  };
  void begin_pass();
  void ask(Centre& centre);
  void end_pass_when_idle();
  void resolve_order();

  Loop& loop_;
  std::shared_ptr<const Directory> directory_;
  AuditCriteria criteria_;
  std::function<void()> done_;
  std::vector<Centre> centres_;
  bool is_resolving_order_;  ///< the first pass finds the exams that had the order number
  BootTime deadline_;
  Waiting ending_;
};

constexpr Millis audit_connect_timeout{3'000};
constexpr Millis audit_pass_timeout{15'000};  ///< then the reply has what was found, and `next`
constexpr std::size_t audit_size_max = 1'000, order_lines_max = 20'000;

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
    auto positions = positions_in(text);
    if (!positions) return field_error(key, "must be `next` of the previous reply");
    criteria.page = std::move(*positions);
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
    } else if (key == "with_reason") {
      if (!value.is_boolean()) return field_error(key, "must be true or false");
      criteria.filters.with_reason = value.get<bool>();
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
  return criteria;
}

AuditQuery::AuditQuery(Loop& loop, const Users& users, const link::KeyPair& keys,
                       std::shared_ptr<const Directory> directory, AuditCriteria criteria,
                       std::function<void()> done)
    : loop_(loop),
      directory_(std::move(directory)),
      criteria_(std::move(criteria)),
      done_(std::move(done)),
      is_resolving_order_(!criteria_.filters.order.empty()) {
  for (const Site& site : directory_->sites) {
    Centre& centre = centres_.emplace_back();
    centre.name = site.name;
    centre.start.site = site.id;
    if (site.membership != Membership::removed)
      centre.connection = users.make_connection(keys, site.name);
    if (!centre.connection)
      centre.problem = site.membership == Membership::removed ? "removed" : "not_listed";
  }
  begin_pass();
}

void AuditQuery::begin_pass() {
  deadline_ = client::boot_now() + audit_pass_timeout;
  for (Centre& centre : centres_) {
    centre.reader.reset();
    const auto& page = criteria_.page;
    const auto at = std::ranges::find(page, centre.start.site, &TrailPosition::site);
    const bool is_resumed = !is_resolving_order_ && !page.empty();
    if (!centre.connection || centre.problem == "unreachable" || (is_resumed && at == page.end()))
      continue;
    centre.reader.emplace(is_resumed ? *at : centre.start,
                          is_resolving_order_ ? "" : criteria_.kind,
                          is_resolving_order_ ? order_lines_max : criteria_.size);
    centre.is_busy = true;
    centre.connection->connect(audit_connect_timeout,
                               [this, &centre](const Result<PersonId>& connected) {
                                 if (!connected) centre.reader->fail("unreachable");
                                 ask(centre);
                               });
  }
  end_pass_when_idle();
}

void AuditQuery::ask(Centre& centre) {
  if (!centre.reader->needs_page() || client::boot_now() >= deadline_) {
    centre.is_busy = false;
    return end_pass_when_idle();
  }
  audit::PageRequest request = criteria_.filters;
  request.cursor = centre.reader->cursor();
  centre.connection->ask(QueryKind::audit, audit::to_json(request),
                         [this, &centre](const QueryReply& reply) {
                           if (reply.code != Errc::ok) {
                             centre.reader->fail(reply.code == Errc::unknown_command ? "no_trail"
                                                 : reply.code == Errc::unauthorised  ? "refused"
                                                 : client::is_temporary(reply.code) ? "unreachable"
                                                                                    : "unreadable");
                           } else if (const auto page = audit::parse_page(reply.json)) {
                             centre.reader->take(*page);
                           } else {
                             centre.reader->fail("unreadable");
                           }
                           ask(centre);
                         });
}

/// From a timer, because a connection must not be destroyed within its own callback.
void AuditQuery::end_pass_when_idle() {
  ending_ = loop_.after(0_ms, [this] {
    if (std::ranges::any_of(centres_, &Centre::is_busy)) return;
    for (Centre& centre : centres_) {
      if (centre.reader && centre.problem.empty()) centre.problem = centre.reader->problem();
    }
    if (!is_resolving_order_) return std::exchange(done_, nullptr)();
    resolve_order();
    begin_pass();
  });
}

/// Not every line has the order number, so the search is by the exams that had it at any time.
void AuditQuery::resolve_order() {
  std::vector<ExamId>& exams = criteria_.filters.exams;
  for (Centre& centre : centres_) {
    if (!centre.reader) continue;
    bool is_whole = true;
    for (const TrailReader::Line& line : std::exchange(centre.reader->lines, {})) {
      const ExamId exam = audit::parse_line(line.text)->exam;
      if (!exam || std::ranges::find(exams, exam) != exams.end()) continue;
      is_whole = exams.size() < audit::PageRequest::exams_max;
      if (is_whole) exams.push_back(exam);
    }
    if ((!is_whole || centre.reader->rest()) && centre.problem.empty())
      centre.problem = "order_too_broad";
  }
  if (!exams.empty()) criteria_.filters.order.clear();
  is_resolving_order_ = false;
}

Json AuditQuery::take_reply(Language language) {
  Json records = Json::array(), missing = Json::array();
  while (records.size() < criteria_.size) {
    Centre* oldest = nullptr;
    for (Centre& centre : centres_) {
      if (!centre.reader || centre.reader->lines.empty()) continue;
      if (!oldest || centre.reader->lines.front().time < oldest->reader->lines.front().time)
        oldest = &centre;
    }
    if (!oldest) break;
    const audit::Line line = *audit::parse_line(oldest->reader->lines.front().text);
    replies::AuditRecord record = audit::record_of(*directory_, oldest->name, line);
    add_audit_labels(record, language);
    records.push_back(replies::to_json(record));
    oldest->reader->lines.pop_front();
  }
  std::vector<TrailPosition> next;
  bool has_more = false;  // a centre that failed stays in `next`, but does not prolong the list
  for (const Centre& centre : centres_) {
    if (!centre.problem.empty())
      missing.push_back({{"centre", centre.name}, {"why", centre.problem}});
    const auto rest = centre.reader ? centre.reader->rest() : std::nullopt;
    if (!rest) continue;
    next.push_back(*rest);
    has_more = has_more || !centre.reader->lines.empty() || centre.reader->needs_page();
  }
  return {{"records", std::move(records)},
          {"next", has_more ? page_text(next) : ""},
          {"missing", std::move(missing)}};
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
