#include "actors/core/delivery/ledger.hpp"

#include <set>
#include <utility>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/report_versions.hpp"

namespace vigie::delivery {
namespace {

DeliveryKey key_of(const DeliveryJob& job) { return {job.exam, job.version, job.recipient}; }

/// Once a local exam is moved, only the shared room sends its reports.
bool ends_deliveries(EventKind kind) {
  return kind == EventKind::exam_delivered || kind == EventKind::exam_closed ||
         kind == EventKind::exam_moved || kind == EventKind::exam_removed;
}

/// DeliveryOutcome::none: the room need not record it.
DeliveryOutcome to_record(SendOutcome outcome, const DeliveryJob& job, bool is_withdrawn) {
  using enum DeliveryOutcome;
  const auto if_news = [&](DeliveryFault fault, DeliveryOutcome news) {
    return row_of(job).fault < fault ? news : none;
  };
  switch (outcome) {
    case SendOutcome::delivered:
      return acked;  // whichever centre owns the row by now
    case SendOutcome::unwanted:
      return unwanted;
    case SendOutcome::unanswered:
      return if_news(DeliveryFault::unanswered, unanswered);
    case SendOutcome::refused:
      return if_news(DeliveryFault::refused, refused);
    case SendOutcome::refused_after_commit:
      return refused_after_commit;
    case SendOutcome::failed:
      return is_withdrawn ? none : failed;
    default:
      return none;
  }
}

}  // namespace

bool is_not_now(Errc code) {
  return code == Errc::no_leader || code == Errc::busy || code == Errc::timeout ||
         code == Errc::stopping || code == Errc::unreachable || code == Errc::unknown_key ||
         code == Errc::unauthorised;
}

void Ledger::applied(const AppliedBatch& batch, Effects& out) {
  if (batch.fresh) {
    std::set<DeliveryKey> owed;
    for (const auto& job : batch.owed) owed.insert(key_of(*job));
    for (auto& [key, entry] : entries_) {
      if (!owed.contains(key)) take_away(key, entry, out);
    }
  }
  for (const Event& event : batch.events) {
    if (ends_deliveries(event.kind)) {
      forget_exam(event.exam, out);
    } else if (event.kind == EventKind::delivery_owed && event.site != self_) {
      const auto from = entries_.lower_bound({event.exam, {}, 0});
      for (auto at = from; at != entries_.end() && at->first.exam == event.exam; ++at) {
        const bool older = at->second.since < event.index;
        if (older && at->second.job->feed == event.text) take_away(at->first, at->second, out);
      }
    }
  }
  for (const auto& job : batch.owed) forget_replaced(*job, out);
  for (const auto& job : batch.owed) owe(job, batch.to, out);
}

Ledger::Issue Ledger::issue_of(const DeliveryJob& job) {
  if (const Delivery row = row_of(job); row.issued) return {row.issued_at, row.issued};
  const Report* report = job.version == preliminary_version ? report_to_send(job) : nullptr;
  return {resend_asked_at(job.record), report ? report->index : LogIndex{}};
}

/// A resend starts afresh and in version order, whatever is acknowledged or backing off. Any later
/// message of the exam replaces the earlier one for its recipient.
void Ledger::forget_replaced(const DeliveryJob& job, Effects& out) {
  const DeliveryKey key = key_of(job);
  const auto is_replaced = [now = issue_of(job)](const Issue& issue) {
    return issue.first < now.first || issue.second < now.second;
  };
  const auto done = acknowledged_.find(key);
  if (done != acknowledged_.end() && is_replaced(done->second.issue)) acknowledged_.erase(done);
  for (auto at = entries_.lower_bound({job.exam, {}, 0});
       at != entries_.end() && at->first.exam == job.exam;) {
    auto& [one, entry] = *at;
    if (one == key ? is_replaced(issue_of(*entry.job)) : one.recipient == key.recipient) {
      take_away(one, entry, out);
      at = entries_.erase(at);
    } else {
      ++at;
    }
  }
}

void Ledger::owe(const std::shared_ptr<const DeliveryJob>& job, LogIndex at, Effects& out) {
  const DeliveryKey key = key_of(*job);
  if (const auto known = entries_.find(key); known != entries_.end()) {
    known->second.withdrawn = false;
    known->second.since = at;
    return;
  }
  Entry entry;
  entry.job = job;
  entry.since = at;
  if (const auto done = acknowledged_.find(key); done != acknowledged_.end()) {
    entry.proposing = true;
    entry.result = done->second.result;
    entry.result.as_of = job->index;
    out.emplace_back(Propose{key, entry.result, false});
  } else {
    out.emplace_back(Send{key, job});
  }
  entries_.emplace(key, std::move(entry));
}

void Ledger::take_away(DeliveryKey key, Entry& entry, Effects& out) {
  if (entry.withdrawn) return;
  entry.withdrawn = true;
  if (!entry.proposing) out.emplace_back(Withdraw{key});
}

void Ledger::forget_exam(ExamId exam, Effects& out) {
  for (auto at = entries_.lower_bound({exam, {}, 0}); at != entries_.end(); ++at) {
    if (at->first.exam != exam) break;
    take_away(at->first, at->second, out);
  }
  for (auto at = acknowledged_.lower_bound({exam, {}, 0}); at != acknowledged_.end();) {
    if (at->first.exam != exam) break;
    at = acknowledged_.erase(at);
  }
}

void Ledger::sent(DeliveryKey key, SendOutcome outcome, std::string detail, Effects& out,
                  const DeliveryJob* job) {
  const auto at = entries_.find(key);
  const bool is_replaced = at == entries_.end() || (job != nullptr && job != at->second.job.get());
  // The job that replaced it may have gone to another centre, and arrived first.
  const bool may_be_late =
      outcome == SendOutcome::abandoned || (is_replaced && outcome == SendOutcome::delivered);
  if (may_be_late && job != nullptr) {
    const DeliveryResult late{key.exam, key.version, key.recipient, DeliveryOutcome::none,
                              {},       job->index};
    out.emplace_back(Propose{key, late, false, false});
  }
  if (is_replaced || at->second.proposing) return;
  Entry& entry = at->second;
  const DeliveryResult result{key.exam,          key.version,
                              key.recipient,     to_record(outcome, *entry.job, entry.withdrawn),
                              std::move(detail), entry.job->index};
  const bool is_recorded = result.outcome != DeliveryOutcome::none;
  if (!is_last(outcome)) {
    if (is_recorded) out.emplace_back(Propose{key, result, false, false});
  } else if (is_recorded) {
    entry.proposing = true;
    entry.result = result;
    if (outcome == SendOutcome::delivered) remember(key, entry);
    out.emplace_back(Propose{key, entry.result, false});
  } else if (outcome == SendOutcome::withdrawn && !entry.withdrawn) {
    out.emplace_back(Send{key, entry.job});  // it came back to us meanwhile
  } else {
    entries_.erase(at);  // another door's, or will be: the room names the next one by itself
  }
}

void Ledger::answered(DeliveryKey key, Errc code, Effects& out) {
  const auto at = entries_.find(key);
  if (at == entries_.end() || !at->second.proposing) return;
  const Entry& entry = at->second;
  const bool moot = entry.withdrawn && entry.result.outcome == DeliveryOutcome::failed;
  if (is_not_now(code) && !moot) {
    out.emplace_back(Propose{key, entry.result, true});
    return;
  }
  if (code == Errc::unknown_exam) acknowledged_.erase(key);
  entries_.erase(at);
}

void Ledger::remember(DeliveryKey key, const Entry& entry) {
  const Acknowledged done{entry.result, issue_of(*entry.job)};
  if (!acknowledged_.emplace(key, done).second) return;
  acknowledged_order_.push_back(key);
  while (acknowledged_order_.size() > acknowledged_count_max) {
    acknowledged_.erase(acknowledged_order_.front());
    acknowledged_order_.pop_front();
  }
}

}  // namespace vigie::delivery
