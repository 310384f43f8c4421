#include "actors/host/clients/reopening.hpp"

#include "actors/core/room/state/blank.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::actors {
namespace {

/// The field in which a command carries a closed exam's archive record; nullptr: it has none.
std::string* record_field(Command& command) {
  if (auto* reopen = std::get_if<Reopen>(&command)) return &reopen->record;
  if (auto* link = std::get_if<LinkOrder>(&command)) return &link->record;
  if (auto* finding = std::get_if<AddFinding>(&command)) return &finding->record;
  auto* resend = std::get_if<ResendReport>(&command);
  return resend ? &resend->record : nullptr;
}

ExamId exam_to_reopen(const room::State& state, const Command& command) {
  const auto* finding = std::get_if<AddFinding>(&command);
  if (!finding || finding->exam.id) return exam_of(command);
  const room::OrderRecord* order = state.order_of(room::order_hash(finding->exam.key));
  return order ? order->exam : ExamId{};
}

}  // namespace

bool Reopening::brings_record(Proposal& proposal, Pending& pending) {
  const std::string* record = record_field(proposal.command);
  if (!record) return false;
  const auto* finding = std::get_if<AddFinding>(&proposal.command);
  if (finding && finding->finding.empty()) return false;
  const ExamId exam = exam_to_reopen(room_.state(), proposal.command);
  const room::OrderRecord* order = room_.state().orders().find(exam);
  const room::Session* session = room_.state().sessions().find(proposal.session);
  const bool is_own = static_cast<bool>(pending.done);
  const bool may = is_own || (session && session->key == proposal.key &&
                              command_info(proposal.command.index()).is_for(session->role));
  if (!may || !order || !order->archived_at || !record->empty()) return false;
  DiskJob job;
  archives_.add_to(job);  // it may be among what is on its way there
  const codec::ArchiveWish wish{order->archived_at, order->archived_at, exam, 0};
  job.then = ReadArchive{{}, wish};
  ports_.write(std::move(job));
  waiting_.emplace(exam, std::pair(std::move(proposal), std::move(pending)));
  return true;
}

void Reopening::read(Now now, const codec::ArchiveChunk& chunk) {
  const auto [at, end] = waiting_.equal_range(chunk.wish.exam);
  if (at == end) return;
  auto [proposal, pending] = std::move(at->second);
  waiting_.erase(at);
  for (const codec::ArchivePiece& piece : chunk.pieces) {
    const bool is_it = piece.index == chunk.wish.index && piece.exam == chunk.wish.exam;
    const bool fits = piece.bytes.size() == piece.size && piece.size <= limits::reopened_bytes;
    // A record that is not yet blanked must not return to the log after its erasure.
    if (!is_it || !fits || piece.exam != exam_to_reopen(room_.state(), proposal.command)) continue;
    if (room::is_covered(room_.state().forgotten(), piece.index, piece.exam, piece.bytes)) continue;
    *record_field(proposal.command) = piece.bytes;
  }
  proposals_.propose(now, std::move(proposal), std::move(pending));
}

}  // namespace vigie::actors
