#include "actors/core/views/health.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::views {
namespace {

using HealthFindings = std::vector<replies::HealthFinding>;

/// Where gateways differ about one PACS, the later state counts.
constexpr std::array<std::string_view, 4> pacs_states = {"pacs_not_watched", "pacs_silent",
                                                         "pacs_watched", "pacs_unknown_hospital"};

bool is_removed_centre(const View& v, SiteId id) {
  const Site* site = v.directory.site(id);
  return site && site->membership == Membership::removed;
}

HealthFindings findings_in(const Memo& memo, const std::string& centre, const std::string& owner) {
  HealthFindings rows;
  for (const auto& line : support::split(memo.text, "\n")) {
    const std::size_t space = line.find(' ');
    if (space == std::string::npos) continue;
    const std::size_t tab = line.find('\t', space);
    const std::string subject(line.substr(0, tab).substr(space + 1));
    rows.push_back({std::string(line.substr(0, space)), subject.empty() ? owner : subject, centre});
    if (tab == std::string::npos) continue;
    if (const auto until = support::parse_number<std::int64_t>(line.substr(tab + 1)))
      rows.back().until = UtcTime{*until};
  }
  return rows;
}

void add_program_findings(const View& v, SiteId self, HealthFindings& rows) {
  std::set<KeyId> running;
  for (const auto& [id, slot] : v.state.sessions().slots()) {
    if (slot.record.live) running.insert(slot.record.key);
  }
  std::map<std::string, std::ptrdiff_t> pacs;
  for (const Memo* memo : v.state.memos_of(MemoKind::health)) {
    const Key* key = v.directory.key(KeyId{static_cast<std::uint32_t>(memo->key.subject.low)});
    const Person* owner = key ? v.directory.person(key->person) : nullptr;
    if (!owner || key->revoked || is_removed_centre(v, owner->site)) continue;
    const bool runs = running.contains(key->id);
    // The programs of a cut-off centre lose their sessions although they run.
    const bool is_unknown = owner->site != self && std::ranges::contains(v.silent, owner->site);
    const std::string centre = v.site(owner->site);
    for (const auto& row : findings_in(*memo, centre, centre.empty() ? owner->name : centre)) {
      const auto state = std::ranges::find(pacs_states, row.kind) - pacs_states.begin();
      if (state < std::ssize(pacs_states)) {
        pacs[row.subject] = std::max(pacs[row.subject], runs ? state : 0);
      } else if (row.kind != name_of(Role::board) && row.kind != name_of(Role::gateway)) {
        rows.push_back(row);
      } else if (!runs && !is_unknown) {
        rows.push_back({row.kind + "_down", row.subject, centre});
      }
    }
  }
  for (const auto& [name, state] : pacs) {
    const std::string kind(pacs_states[static_cast<std::size_t>(state)]);
    if (kind != "pacs_watched") rows.push_back({kind, name});
  }
}

}  // namespace

std::string health_text(const HealthFindings& findings) {
  std::string text;
  for (const replies::HealthFinding& one : findings) {
    const std::string date = one.until ? '\t' + std::to_string(one.until->value) : "";
    const std::string line = one.kind + ' ' + one.subject + date + '\n';
    if (text.size() + line.size() <= limits::message_bytes) text += line;
  }
  return text;
}

HealthFindings health_findings(const View& v, SiteId self) {
  const auto is_removed = [&](SiteId id) { return is_removed_centre(v, id); };
  HealthFindings rows;
  for (const Site& site : v.directory.sites) {
    const Memo* memo = v.state.memos().find(health_key(site.id));
    if (!memo || is_removed(site.id)) continue;
    for (const auto& row : findings_in(*memo, site.name, site.name)) rows.push_back(row);
  }
  add_program_findings(v, self, rows);
  for (const Establishment& hospital : v.directory.establishments) {
    if (!hospital.doors.empty() && std::ranges::all_of(hospital.doors, is_removed))
      rows.push_back({"hospital_stranded", hospital.name});
    if (v.state.memos().contains(lost_history_key(hospital.id)))
      rows.push_back({"history_incomplete", hospital.name});
  }
  return rows;
}

}  // namespace vigie::views
