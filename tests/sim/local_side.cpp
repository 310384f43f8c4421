#include "tests/sim/local_side.hpp"

#include <optional>
#include <utility>

#include "nodes/site/recovery.hpp"

namespace vigie::sim {

/// One opening of the local room, as its Host and its delivery actor see the outside.
class LocalSide::Opening final : public actors::Ports, private Intake {
 public:
  Opening(Parts& parts, std::unique_ptr<storage::Journal> journal)
      : parts_(parts),
        disk_(std::in_place, parts.platter, *parts.platter.local, std::move(journal), parts.metrics,
              parts.profile, parts.chance),
        receivers_(parts.site, Receivers::Room::local, parts.chance, parts.watch, parts.world,
                   parts.ground) {
    receivers_.follow([this](const DeliveryJob& job) { return parts_.hospitals.receive(job); });
    actors::SupervisedActors::Setup setup;
    setup.send_clients = [this](auto messages) { send_clients(std::move(messages)); };
    setup.post_to_room = [this](actors::SupervisedActors::RoomTask task) {
      parts_.room.post_one(actors::GetFreshBatch{opening_, std::move(task)});
    };
    setup.clock = [this] { return parts_.ground.clocks().boot; };
    setup.exit_process = parts.exit_process;
    setup.delivery = {parts.site, this, &receivers_};
    supervised_.start(parts.system, std::move(setup));
  }

  void close() {
    supervised_.request_stop();
    receivers_.drop_all();
    disk_.reset();
    *is_current_ = false;
  }
  void work_disk() {
    if (!disk_->has_work() || disk_->is_busy()) return;
    parts_.ground.later(parts_.world.now() + disk_->begin(), [this] { finish_write(); });
  }
  actors::SupervisedActors& supervised() { return supervised_; }
  Receivers& receivers() { return receivers_; }

  void send_peers(std::vector<std::pair<SiteId, std::string>> frames) override {
    VIGIE_ASSERT(frames.empty());
  }
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) override {
    if (disk_) parts_.shared.send_clients(std::move(messages));
  }
  void write(actors::DiskJob job) override { disk_->post(std::move(job)); }
  void publish(AppliedBatchPtr batch) override { supervised_.publish(batch); }
  void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) override {
    supervised_.subscribe(connection, wish, viewer);
  }
  void directory_changed(std::shared_ptr<const Directory>) override {}
  bool intake_open() override { return parts_.platter.intake_open(); }
  void second_passed() override { supervised_.heartbeat(); }
  [[noreturn]] void leave(int code) override {
    parts_.exit_process(code);
    throw Ended{code};
  }

 private:
  void propose(Command command, std::function<void(const Answer&)> done) override {
    parts_.room.post_one(actors::ProposeCommand{opening_, std::move(command), std::move(done)});
  }
  void finish_write() {
    if (!disk_) return;
    std::vector<WriteMark> marks;
    auto inputs = std::make_shared<std::vector<actors::RoomInput>>();
    for (actors::DiskDone& done : disk_->finish(marks)) {
      inputs->emplace_back(actors::LocalDiskDone{opening_, std::move(done)});
    }
    parts_.room.post(std::move(inputs));
  }

  Parts& parts_;
  const std::shared_ptr<bool> is_current_ = std::make_shared<bool>(true);
  const actors::Target opening_{true, is_current_};
  std::optional<Disk> disk_;  ///< empty once closed
  Receivers receivers_;
  actors::SupervisedActors supervised_;
};

LocalSide::LocalSide(Parts parts) : parts_(std::move(parts)) {}
LocalSide::~LocalSide() = default;

Result<actors::LocalJournal> LocalSide::open() {
  if (is_removing_) return Error{Errc::busy, "the previous local room is being removed"};
  storage::MemoryDisk& disk = exists() ? *parts_.platter.local : parts_.platter.local.emplace();
  storage::Identity wanted;
  wanted.federation = "sim";
  wanted.site = "site" + std::to_string(parts_.site.value);
  wanted.instance = {parts_.chance.draw(), parts_.site.value | 1u};
  disk.hold_sync(false);
  auto journal = storage::open_memory(disk, storage::OpenMode::write, wanted);
  if (!journal) return journal.error();
  auto recovered = site::recover(**journal);
  if (!recovered) return recovered.error();
  disk.hold_sync(true);
  actors::LocalJournal found = site::local_journal(std::move(*recovered), (*journal)->recovered());
  current_ = openings_.emplace_back(std::make_unique<Opening>(parts_, std::move(*journal))).get();
  found.ports = current_;
  return found;
}

/// The folder goes a little later, so that a crash can leave it whole.
void LocalSide::remove() {
  if (current_) std::exchange(current_, nullptr)->close();
  is_removing_ = true;
  parts_.ground.later(parts_.world.now() + parts_.chance.around(300 * ms), [this] {
    parts_.platter.local.reset();
    is_removing_ = false;
  });
}

void LocalSide::status_changed(const LocalStatus& status) {
  parts_.watch.local_status(parts_.site, status);
}

void LocalSide::work_disk() {
  if (current_) current_->work_disk();
}

void LocalSide::forget(Connection connection) {
  if (current_) current_->supervised().forget(connection);
}

void LocalSide::calm() {
  if (current_) current_->receivers().calm();
}

void LocalSide::request_stop() {
  if (current_) current_->supervised().request_stop();
}

}  // namespace vigie::sim
