#include "actors/host/queries/node_view.hpp"

#include <algorithm>

#include "actors/core/views/view.hpp"

namespace vigie::actors {

views::View NodeView::room_view(Now now) const {
  return {shell.room.state(), shell.directory(), shell.now(now)};
}

codec::SiteStatus NodeView::own_status() const {
  const replica::Replica& replica = shell.replica;
  const SiteId self = shell.settings.self;
  codec::SiteStatus status;
  status.applied = shell.room.applied();
  status.commit = replica.commit();
  status.term = replica.term();
  status.digest = shell.room.digest();
  status.leader = replica.is_leader();
  status.unreplicated = static_cast<std::uint32_t>(proposals.count());
  status.version = shell.settings.version;
  status.intake_stopped = !shell.ports.intake_open();
  status.archive_complete = archives.is_complete();
  status.erased = erasure.completed();
  status.archive_checked = archives.is_checked();
  if (halting.is_halted()) status.halted_at = halting.at();
  status.disk_slow = leadership_transfer.is_disk_slow();
  service.report(status);
  status.kept = replica.position(std::min(replica.stable(), replica.commit()));
  for (const auto& [id, slot] : shell.room.state().sessions().slots()) {
    const room::Session& s = slot.record;
    if (!s.live || s.door != self) continue;
    ++status.sessions;
    if (s.role == Role::reader) ++status.readers;
  }
  const auto& owed = shell.room.state().owed();
  for (auto at = owed.lower_bound({self, ExamId{}}); at != owed.end() && at->first == self; ++at) {
    ++status.undelivered;
  }
  return status;
}

}  // namespace vigie::actors
