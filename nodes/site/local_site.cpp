#include "nodes/site/local_site.hpp"

#include <random>
#include <utility>

#include "actors/core/room/rules/local_room.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "nodes/site/black_box_file.hpp"
#include "nodes/site/recovery.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::site {

LocalRoomPort::Phase LocalAccess::phase() const {
  constexpr Phase phases[] = {Phase::closed, Phase::awaiting_confirmation, Phase::open,
                              Phase::returning};
  return phases[static_cast<std::size_t>(state_.load())];
}

void LocalAccess::propose(Command command, std::function<void(const Answer&)> done) {
  room_.post_one(
      actors::ProposeCommand{actors::to_local_room, std::move(command), std::move(done)});
}

void LocalAccess::take_over(ExamId shared, std::function<void(const Answer&)> done) {
  propose(ReadHere{shared, {}}, std::move(done));
}

void LocalAccess::find(std::vector<ExamQuery> queries,
                       std::function<void(std::vector<std::vector<Exam>>)> done) {
  room_.post_one(actors::FindExams{actors::to_local_room, std::move(queries), std::move(done)});
}

void LocalAccess::recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) {
  room_.post_one(actors::FindMemos{actors::to_local_room, std::move(keys), std::move(done)});
}

void LocalAccess::catch_up(std::function<void(Errc)> done) {
  room_.post_one(actors::CatchUp{actors::to_local_room, std::move(done)});
}

void LocalAccess::outdated_copies(std::function<void(std::vector<Exam>)> done) {
  room_.post_one(actors::GetOutdatedCopies{std::move(done)});
}

void LocalAccess::confirm_copy(ExamId copy, std::function<void(const Answer&)> done) {
  propose(room::copy_confirmation(copy), std::move(done));
}

void LocalAccess::stored_reports(std::function<void(std::vector<FileReport>)> done) {
  room_.post_one(actors::GetStoredReports{std::move(done)});
}

/// The Ports of the local Host.
class LocalSite::Running final : public actors::Ports {
 public:
  Running(const Node& node, const std::filesystem::path& folder,
          std::unique_ptr<storage::Journal> journal, LogIndex applied);
  ~Running() override;

  void connect(actors::LocalJournal& journal) {
    journal.ports = this;
    journal.black_box = &black_box_.box();
    journal.audit = &audit_;
  }
  /// On the room's thread: what is still in its mailbox is dropped.
  void disconnect() { *is_current_ = false; }
  void forget(Connection connection) { supervised_.forget(connection); }

  void send_peers(std::vector<std::pair<SiteId, std::string>>) override {}
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) override {
    node_.ports.send_clients(std::move(messages));
  }
  void write(actors::DiskJob job) override { disk_->post(std::move(job)); }
  std::int64_t thread_time_us() const override { return node_.ports.thread_time_us(); }
  std::vector<EstablishmentId> backlogged_hospitals() const override {
    return node_.ports.backlogged_hospitals();
  }
  NoteLinks link_changes(const room::State& state, FedTime now, bool is_in_service) override {
    return node_.ports.link_changes(state, now, is_in_service);
  }
  bool has_query_thread() const override { return true; }
  /// No exam closes in a local room, so there is no archive to wait for.
  void run_query(actors::QueryJob job) override { queries_->post(std::move(job)); }
  void publish(AppliedBatchPtr batch) override { supervised_.publish(batch); }
  void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) override {
    supervised_.subscribe(connection, wish, viewer);
  }
  void directory_changed(std::shared_ptr<const Directory>) override {}
  bool intake_open() override { return node_.ports.intake_open(); }
  void second_passed() override { supervised_.heartbeat(); }
  [[noreturn]] void leave(int code) override { node_.ports.leave(code); }

 private:
  const Node& node_;
  /// Read and written on the room's thread only.
  const std::shared_ptr<bool> is_current_ = std::make_shared<bool>(true);
  const actors::Target opening_{true, is_current_};
  telemetry::NodeMetrics metrics_{telemetry::no_metrics(), {}};
  actors::LocalAudit audit_;
  BlackBoxFile black_box_;
  actors::SupervisedActors supervised_;
  std::unique_ptr<actors::Disk> disk_;
  std::unique_ptr<QueryThread> queries_;  ///< reads the journal, which `disk_` owns
};

LocalSite::Running::Running(const Node& node, const std::filesystem::path& folder,
                            std::unique_ptr<storage::Journal> journal, LogIndex applied)
    : node_(node), audit_(node.trail, applied) {
  black_box_.open(folder / "applying");
  queries_ = std::make_unique<QueryThread>(folder, *journal, [this](actors::QueryCompletion done) {
    node_.room.post_one(actors::QueryDone{opening_, std::move(done)});
  });
  queries_->aim_at({0, std::make_shared<const room::Forgotten>(), true});
  disk_ = std::make_unique<actors::Disk>(std::move(journal), metrics_, [this](actors::DiskDone d) {
    node_.room.post_one(actors::LocalDiskDone{opening_, std::move(d)});
  });
  auto setup =
      supervised_setup(node.settings, node.ports, node.access, node.hospitals.local_sender());
  setup.post_to_room = [this](actors::SupervisedActors::RoomTask task) {
    node_.room.post_one(actors::GetFreshBatch{opening_, std::move(task)});
  };
  setup.audit = &audit_;
  supervised_.start(node.system, std::move(setup));
}

LocalSite::Running::~Running() {
  queries_->stop();
  supervised_.stop();
  disk_->stop();
}

LocalSite::LocalSite(const Node& node)
    : node_(node),
      folder_(settings::local_room_dir(node.settings.data_dir)),
      discarded_(folder_.string() + ".discarded") {}

LocalSite::~LocalSite() { stop(); }

/// With a half-deleted folder too: open() then finds an empty room, and remove() deletes both.
bool LocalSite::exists() const {
  std::error_code error;
  return std::filesystem::exists(folder_, error) || std::filesystem::exists(discarded_, error);
}

Result<actors::LocalJournal> LocalSite::open() {
  if (is_removing_) return Error{Errc::busy, "the previous local room is being deleted"};
  std::random_device random;
  storage::Identity wanted;
  wanted.federation = node_.settings.federation;
  wanted.site = node_.settings.site;
  wanted.instance = {random(), std::uint64_t{random()} | 1};
  if (auto made = storage::make_folder(folder_.parent_path()); !made) return made.error();
  auto journal = storage::open_rocks(folder_.string(), storage::OpenMode::write, wanted);
  if (!journal) return journal.error();
  auto recovered = recover(**journal);
  if (!recovered) return recovered.error();
  actors::LocalJournal found = local_journal(std::move(*recovered), (*journal)->recovered());
  running_ = std::make_unique<Running>(node_, folder_, std::move(*journal), found.start.committed);
  running_->connect(found);
  return found;
}

void LocalSite::remove() {
  running_->disconnect();
  node_.access.set_frozen(false);
  if (remover_.joinable()) remover_.join();  // it has ended, or open() would have refused
  is_removing_ = true;
  remover_ = std::thread([this, running = std::move(running_)]() mutable {
    running.reset();
    delete_folder();
    is_removing_ = false;
  });
}

/// The rename is synced first, so that a crash cannot leave half a journal under the real name.
void LocalSite::delete_folder() const {
  std::error_code error;
  std::filesystem::remove_all(discarded_, error);
  if (!error) std::filesystem::rename(folder_, discarded_, error);
  if (!error && !storage::sync_folder(folder_.parent_path())) {
    error = std::make_error_code(std::errc::io_error);
  }
  if (!error) std::filesystem::remove_all(discarded_, error);
  if (!error) return;
  telemetry::log_error("local_room_not_deleted",
                       {{"folder", folder_.string()},
                        {"what", error.message()},
                        {"advice", "it still holds patient data; the next start tries again"}});
}

void LocalSite::forget(Connection connection) { running_->forget(connection); }

void LocalSite::stop() {
  if (remover_.joinable()) remover_.join();
  running_.reset();
}

}  // namespace vigie::site
