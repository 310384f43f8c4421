#include "actors/host/queries/expiry_queries.hpp"

#include "actors/core/views/feeds_view.hpp"
#include "actors/core/views/health.hpp"
#include "actors/host/queries/node_view.hpp"
#include "messages/replies/directory.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/expiries.hpp"

namespace vigie::actors {
namespace {

presentation::ExpiryFacts expiry_facts(const views::View& view) {
  return {view.directory, view.utc(view.now),
          [&state = view.state](const Key& key) { return state.accounts().contains(key.key); }};
}

/// Without `need_to_know`, Viewer::roles has only the first of a person's roles.
Set<Role> all_roles_of(const QueryCall& call) {
  const Key* key = call.view.directory.key(call.viewer.key);
  const Person* person = call.view.directory.person(call.viewer.person);
  return key && person ? roles_through(*key, *person) : call.viewer.roles;
}

bool sees_all_expiries(const QueryCall& call) {
  constexpr auto managers = Set<Role>::of(Role::administrator, Role::duty_head, Role::site_lead,
                                          Role::support, Role::node);
  constexpr auto overseers = Set<Role>::of(Role::auditor, Role::observer);
  const Set<Role> roles = all_roles_of(call);
  if ((roles.bits & managers.bits) != 0) return true;
  return (roles.bits & overseers.bits) != 0 && !call.viewer.hospital;
}

}  // namespace

std::vector<replies::Expiry> all_expiries(const NodeView& node, Now now, Millis ahead) {
  const views::View view = node.room_view(now);
  presentation::ExpiryFacts facts = expiry_facts(view);
  facts.findings = views::health_findings(view, node.shell.settings.self);
  facts.links = views::link_incidents(view, ahead);
  return presentation::expiries(facts, ahead);
}

std::vector<replies::Expiry> visible_expiries(const QueryCall& call, Millis ahead) {
  if (sees_all_expiries(call)) return all_expiries(*call.node, call.now, ahead);
  return presentation::expiries(expiry_facts(call.view), ahead, call.viewer.person);
}

std::vector<replies::Expiry> own_rights_ending(const QueryCall& call) {
  using Kind = replies::ExpiryKind;
  if (!call.viewer.person) return {};
  auto rows = presentation::expiries(expiry_facts(call.view), {}, call.viewer.person);
  std::erase_if(rows, [](const replies::Expiry& row) {
    return Set<Kind>::of(Kind::account, Kind::key, Kind::token).contains(row.kind);
  });
  return rows;
}

QueryOutcome answer_expiries(const QueryCall& call, std::string_view days) {
  const int count = support::parse_number<int>(days).value_or(-1);
  if (count < 0 || count > presentation::expiry_days_max)
    return call.refuse(bad_value("expected 0 to 3660 days"));
  return call.reply(
      replies::ExpiryList{call.view.utc(call.view.now), visible_expiries(call, 24_h * count)});
}

QueryOutcome answer_account_keys(const QueryCall& call) {
  if (!all_roles_of(call).contains(Role::administrator))
    return call.refuse({Errc::unauthorised, {}});
  std::vector<KeyId> ids;
  for (const Key& key : call.view.directory.keys) {
    if (!key.revoked && call.view.state.accounts().contains(key.key)) ids.push_back(key.id);
  }
  return call.reply(
      replies::DirectoryPart{.version = call.view.directory.version, .accounts = ids});
}

}  // namespace vigie::actors
