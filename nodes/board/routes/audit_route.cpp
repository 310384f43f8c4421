// POST audit, for auditors. Each node checks the role again, and records the query.
#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "nodes/board/admin/audit_query.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

/// Each connects to every centre.
constexpr std::size_t audit_queries_max = 4;

class AuditRoute {
 public:
  void start(const Call& call) {
    const auto criteria = audit_criteria_in(call.body, call.directory());
    if (!criteria) return call.reply(field_refusal(call.request, criteria.error()));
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
