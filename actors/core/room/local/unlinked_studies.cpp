// A study that was taken off an exam in a local room, and that the shared exam still has (level
// 10). A report may then be of another patient's images, so a closed exam is reopened for it.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

MemoKey unlinked_key(const Exam& exam, ExamId shared) {
  return {exam.request.establishment, MemoKind::unlinked_studies, {0, shared.value}};
}

}  // namespace

/// A regulator's link stands against a gateway's doubt. The gateway reports the study again.
void take_off_unlinked(Context& ctx, Exam& exam, const std::string& uid, bool is_rejected) {
  const Study* linked = linked_study(exam, uid);
  if (!linked) return;
  if (is_rejected) {
    unlink_study(ctx, exam, uid);
  } else if (!linked->linked_by) {
    (void)take_study_off(ctx, exam, uid, "identity");
  }
  open_conflict(ctx, exam, "images écartées en autonomie, mais lues ou rattachées ici");
}

/// Each of the memo's payloads is a UID. Its text has an 'r' for each that a regulator rejected.
void keep_unlinked_for_reopening(Context& ctx, ExamId closed, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  if (!levels::joins_unlinked_studies(ctx.level()) || local.unlinked_studies.empty() ||
      !arrival.has_new(EventKind::study_unlinked))
    return;
  const MemoKey key = unlinked_key(local, closed);
  const Memo* known = ctx.state.memos().find(key);
  Memo memo = known ? *known : Memo{.key = key, .exam = closed};
  for (const std::string& uid : local.unlinked_studies) {
    memo.payloads.push_back(uid);
    memo.text += std::ranges::contains(local.imaging.rejected, uid) ? 'r' : '-';
  }
  put_memo(ctx, std::move(memo));
}

void take_unlinked_in(Context& ctx, Exam& exam) {
  const Memo* found = ctx.state.memos().find(unlinked_key(exam, exam.id));
  if (!found) return;
  const Memo memo = *found;
  ctx.state.erase_memo(memo.key);
  for (std::size_t i = 0; i < std::min(memo.payloads.size(), memo.text.size()); ++i) {
    const std::string& uid = memo.payloads[i];
    if (linked_study(exam, uid)) drop_unmatched(ctx, study_key(memo.key.hospital, uid));
    take_off_unlinked(ctx, exam, uid, memo.text[i] == 'r');
  }
}

}  // namespace vigie::room
