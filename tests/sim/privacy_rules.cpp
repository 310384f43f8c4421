#include "tests/sim/privacy_rules.hpp"

#include <iterator>

#include "actors/core/room/state/blank.hpp"
#include "actors/host/base/retention_jobs.hpp"

namespace vigie::sim {
namespace {

constexpr Time erased_within = 75 * second;

/// The erasure that the node has noted on its disk as complete.
LogIndex completed_erasure(const storage::Journal& journal) {
  const auto value = journal.value(actors::erased_value);
  return {value && *value ? std::stoull(**value) : 0};
}

}  // namespace

const room::Forgotten& PrivacyRules::decided_by(LogIndex index) const {
  return std::prev(decided_.upper_bound(index))->second;
}

void PrivacyRules::observe(SiteId site, const room::State& state) {
  const room::Forgotten& now = state.forgotten();
  const room::Forgotten& before = decided_.rbegin()->second;
  if (now.changed <= before.changed) return;
  bool is_wider = now.through >= before.through;
  for (const room::ForgottenExam& one : before.exams) {
    is_wider = is_wider && now.covers(one.through, one.exam, {});
  }
  if (!is_wider) findings_.add("I21", "an erasure was taken back", now.changed, {}, site);
  for (const room::ForgottenExam& one : now.exams) listed_.insert(one.exam);
  decided_.emplace(now.changed, now);
  decided_at_ = world_.now();
}

void PrivacyRules::stored(const StoreAccount& command, LogIndex index) {
  const auto [write, is_first] =
      writes_.try_emplace({command.key, command.revision}, Write{index, command.blob});
  if (!is_first && write->second.index != index) {
    findings_.add("I22", "two writes replaced the same revision of an account", index);
  }
}

bool PrivacyRules::is_forgotten(ExamId exam, const storage::Journal& journal) const {
  if (listed_.contains(exam)) return true;
  const auto record = journal.archived(exam);
  return record && *record &&
         room::is_covered(decided_.rbegin()->second, (*record)->index, exam, (*record)->bytes);
}

void PrivacyRules::check_end(SiteId site, const actors::Host& host,
                             const storage::Journal& journal) {
  const room::State& state = host.room().state();
  check_accounts(site, host.room());
  if (state.directory().version > 0 && !state.patient_secret()) {
    findings_.add("D19", "founded without a patient secret", {}, {}, site);
  }
  if (!state.forgotten().changed || host.is_quarantined()) return;
  for (const auto& [id, slot] : state.exams().slots()) {
    if (!state.forgotten().listed_through(id)) continue;
    findings_.add("I21", "an erased exam is in the waiting room", host.room().applied(), id, site);
  }
  const LogIndex completed = completed_erasure(journal);
  check_archive(site, host.room(), journal, completed);
  const bool is_due = host.replica().is_settled_leader() && state.forgotten().changed > completed &&
                      world_.now() - decided_at_ > erased_within;
  if (is_due) {
    findings_.add("liveness", "the leader has not completed an erasure", state.forgotten().changed,
                  {}, site);
  }
}

void PrivacyRules::check_archive(SiteId site, const room::Room& room,
                                 const storage::Journal& journal, LogIndex completed) {
  room::ArchiveEnd end;
  (void)journal.scan_archive({}, [&](const storage::ArchiveRecord& record) {
    const auto& [index, exam, bytes] = record;
    if (room::is_stray_blank(decided_.rbegin()->second, index, exam, bytes)) {
      findings_.add("I21", "an exam was erased without a decision", index, exam, site);
    }
    if (!room::is_blank(bytes) && room::is_covered(decided_by(completed), index, exam, bytes)) {
      findings_.add("I21", "a record has outlived its node's erasure", index, exam, site);
    }
    blanks_ += room::is_blank(bytes);
    if (index <= room.applied()) end.add(index, exam, bytes);
    return true;
  });
  // With fewer records the node is still writing or fetching some.
  if (end.count >= room.archive_end().count && end != room.archive_end()) {
    findings_.add("I21", "the archive does not verify", room.applied(), {}, site);
  }
}

void PrivacyRules::check_accounts(SiteId site, const room::Room& room) {
  for (const auto& [replaced, write] : writes_) {
    if (write.index > room.applied()) continue;
    const room::StoredAccount* account = room.state().accounts().find(replaced.first);
    const bool is_kept =
        account && (account->revision > write.index ||
                    (account->revision == write.index && account->blob == write.blob));
    if (!is_kept) findings_.add("I22", "an acknowledged account is lost", write.index, {}, site);
  }
}

}  // namespace vigie::sim
