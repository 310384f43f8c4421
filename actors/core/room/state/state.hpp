// The room's state: tables of records, and the indexes derived from them.
//
// Only apply() changes it, and only through edit_*(); settle() at the end of each entry brings
// digest and indexes up to date. Indexes are never part of snapshots or digests: they can be
// rebuilt.
#pragma once

#include <absl/container/btree_map.h>
#include <absl/container/btree_set.h>
#include <absl/container/inlined_vector.h>

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "actors/core/room/state/exam_brief.hpp"
#include "actors/core/room/state/finder.hpp"
#include "actors/core/room/state/memos.hpp"
#include "actors/core/room/state/records.hpp"
#include "actors/core/room/state/table.hpp"
#include "actors/core/room/state/unmatched.hpp"
#include "actors/core/routing/queues.hpp"
#include "actors/core/routing/readers.hpp"

namespace vigie::room {

class Savepoint;

class State {
 public:
  using Exams = Table<ExamId, Exam>;
  /// (urgency, since, exam).
  using ByAge = absl::btree_set<std::tuple<Urgency, FedTime, ExamId>>;
  using ByTime = absl::btree_set<std::pair<FedTime, ExamId>>;
  /// How many records stay decoded. No guard has as many open exams.
  static constexpr std::size_t decoded_exams_max = 16'384, decoded_orders_max = 2048,
                               decoded_memos_max = 2048;
  /// An exam that joins a longer queue will wait for long, so only its block is kept.
  static constexpr std::size_t short_queue = 1024;

  /// In the order in which a snapshot has them.
  struct Tables {
    Exams exams{decoded_exams_max};
    Table<SessionId, Session> sessions;
    Table<ExamId, OrderRecord> orders{decoded_orders_max};
    Table<ReportId, ParkedReport> parked;
    Table<PublicKey, StoredAccount> accounts;
    Table<Bits128, Unmatched> unmatched;
    Table<ExamId, ImportRecord> imports;
    Table<PatientKey, Objection> objections;
    Table<MemoKey, Memo> memos{decoded_memos_max};
    Table<Bits128, StoredLink> links;

    static constexpr int count = 10;
    /// Digests and snapshots go through this, and the binding does not compile if it lacks a table.
    template <Is<Tables> T, class Visit>
    static void each(T& tables, Visit visit) {
      const auto visit_all = [&](auto&... all) {
        static_assert(sizeof...(all) == count);
        (visit(all), ...);
      };
      auto& [a, b, c, d, e, f, g, h, i, j] = tables;
      visit_all(a, b, c, d, e, f, g, h, i, j);
    }
  };

  // Records.
  const Exams& exams() const { return tables_.exams; }
  const Table<SessionId, Session>& sessions() const { return tables_.sessions; }
  /// By the exam that each order means now.
  const Table<ExamId, OrderRecord>& orders() const { return tables_.orders; }
  const Table<ReportId, ParkedReport>& parked() const { return tables_.parked; }
  /// By the person's public key. Empty below level 9, like the next two.
  const Table<PublicKey, StoredAccount>& accounts() const { return tables_.accounts; }
  const Forgotten& forgotten() const { return forgotten_; }
  /// See patient_keys.hpp. 0: patient keys are stored as they arrive.
  const Bits128& patient_secret() const { return patient_secret_; }
  /// Empty below level 9.
  const Table<Bits128, Unmatched>& unmatched() const { return tables_.unmatched; }
  /// By local exam. Empty below level 9, like the objections.
  const Table<ExamId, ImportRecord>& imports() const { return tables_.imports; }
  const Table<PatientKey, Objection>& objections() const { return tables_.objections; }
  bool has_objected(const PatientKey& stored) const {
    return tables_.objections.find(stored) != nullptr;
  }
  /// Empty below level 10.
  const Table<MemoKey, Memo>& memos() const { return tables_.memos; }
  /// Up to date in the middle of an entry too, like the two lists, which have the oldest first.
  const MemoIndex& memo_index() const { return memo_index_; }
  std::vector<const Memo*> memos_of(EstablishmentId hospital, MemoKind kind) const;
  std::vector<const Memo*> memos_of(MemoKind kind) const;
  /// By link_key(). Empty below level 11.
  const Table<Bits128, StoredLink>& links() const { return tables_.links; }
  /// The id of this local room; 0: this is the shared room.
  std::uint64_t local_room() const { return scalars_.local.room; }
  /// The exam that an id means here: for a local exam that was joined to a shared one, that exam.
  ExamId resolve(ExamId id) const;
  const Scalars& scalars() const { return scalars_; }
  const Directory& directory() const { return directory_; }

  /// Federation time as calendars tell it, and back. Deadlines never go by UTC (design D3).
  UtcTime utc(FedTime at) const { return date_of(at, scalars_.utc_offset, scalars_.clock_steps); }
  UtcTime utc() const { return utc(scalars_.at); }
  TimeScale dates() const { return {scalars_.utc_offset, scalars_.clock_steps}; }
  /// For the present and the future. A past date needs dates().first_at().
  FedTime fed(UtcTime when) const { return FedTime{when.value} - scalars_.utc_offset; }

  Exam& edit_exam(ExamId id);
  Exam& insert_exam(Exam exam);
  /// Of a photograph, whose directory is there already. @param hash Of its `bytes` there.
  void load_exam(Exam&& exam, std::string_view bytes, const Bits128& hash);
  /// Takes the exam out of every index and the table.
  void erase_exam(ExamId id);
  /// Changes an exam's patient key, in the record and in the index.
  void set_patient(ExamId id, const PatientKey& patient);
  Session& edit_session(SessionId id);
  Session& insert_session(Session session);
  void erase_session(SessionId id);
  OrderRecord& edit_order(ExamId exam);
  OrderRecord& insert_order(OrderRecord record);
  /// Of a photograph. @param hash Of its `bytes` there.
  void load_order(OrderRecord record, std::string_view bytes, const Bits128& hash);
  void erase_order(ExamId exam);
  /// Drops closed order keys older than the retention, oldest first, and those beyond its count; at
  /// most limits::deadlines_per_entry at a time.
  void prune_orders(FedTime now);
  void insert_parked(ParkedReport report);
  ParkedReport& edit_parked(ReportId report) { return tables_.parked.edit(report); }
  void erase_parked(ReportId report) { tables_.parked.erase(report); }
  void insert_account(StoredAccount account);
  StoredAccount& edit_account(const PublicKey& key) { return tables_.accounts.edit(key); }
  void erase_account(const PublicKey& key) { tables_.accounts.erase(key); }
  /// Inserts or replaces the record. Both keep its indexes up to date at once.
  void put_unmatched(Unmatched record);
  void erase_unmatched(Bits128 key);
  /// Inserts or replaces the record.
  void put_import(ImportRecord record);
  void erase_import(ExamId local) { tables_.imports.erase(local); }
  void insert_objection(const PatientKey& stored) { tables_.objections.insert(stored, {stored}); }
  void erase_objection(const PatientKey& stored) { tables_.objections.erase(stored); }
  /// Inserts or replaces the record. Rules call room::put_memo(), which applies the limits.
  void put_memo(Memo memo);
  void erase_memo(MemoKey key);
  /// Of a snapshot. @param hash Of its `bytes` there.
  void load_memo(Memo memo, std::string_view bytes, const Bits128& hash);
  /// Inserts or replaces the record, or erases it if it has no hospitals.
  void put_link(StoredLink link);
  /// Cost: linear in its lists.
  void set_forgotten(Forgotten forgotten);
  void set_patient_secret(const Bits128& secret) { patient_secret_ = secret; }
  Scalars& edit_scalars() { return scalars_; }
  /// Cost: linear in the exams when the rules or the protocols changed.
  void set_directory(Directory directory);

  /// For Savepoint; null: there is none.
  void report_changes_to(Savepoint* savepoint) { savepoint_ = savepoint; }

  /// Ends an entry: digest and indexes follow the edits. Call before reading any index below.
  void settle();
  /// Brings the indexes up to date with one record in the middle of an entry.
  void reindex(const Exam& exam) { index_exam(exam); }
  void reindex(const Session& session) { index_session(session.id); }

  /// Over all records, the directory and the scalars (design D1).
  Bits128 digest() const;

  /// One for each exam. Up to date in the middle of an entry too.
  const ExamBriefs& briefs() const;

  // Indexes: valid after settle(), and for what was reindexed since. Reindexing invalidates the
  // iterators of a B-tree, so a rule collects the ids before it changes anything.
  const routing::WaitingQueues& waiting() const { return waiting_; }
  /// Readers' sessions that could take an exam now, longest idle first; as they were when indexed:
  /// see current().
  using FreeReaders = absl::btree_map<std::pair<FedTime, SessionId>, const routing::ReaderView*>;
  const FreeReaders& free_readers() const { return free_; }
  /// `indexed` with what depends on its centre and its door as they are now.
  routing::ReaderView current(const routing::ReaderView& indexed) const;
  /// The first `most` of free_readers(), as they are now.
  std::vector<routing::ReaderView> free_now(std::size_t most) const;
  /// Readers' sessions that are live, whatever they do.
  std::size_t reader_count() const { return indexed_readers_.size(); }
  /// Of those, who has an exam: offered or in hand.
  std::size_t reading_count() const;
  /// The first `most` who are not among free_readers(), in the order of their sessions.
  /// @param and_reading With those of reading_count().
  std::vector<PersonId> busy_readers(std::size_t most, bool and_reading) const;
  /// Those of a group who read or could: neither off nor away nor resting.
  std::size_t readers_of(GroupId group) const;
  /// (when, exam): the next thing that time alone will do to it.
  const ByTime& due() const { return due_; }
  /// Exams with a delivery pending, by its owner.
  const std::set<std::pair<SiteId, ExamId>>& owed() const { return owed_; }
  const ExamCounts& counts() const { return counts_; }
  /// Whether more than `short_queue` exams are in this state.
  bool has_long_queue(ExamState state) const;
  /// Exams that are VALIDATED or DELIVERED.
  const absl::btree_set<ExamId>& reported() const { return reported_; }
  /// Exams for which is_urgent_without_images() holds.
  const std::set<ExamId>& urgent_without_images() const { return urgent_without_images_; }
  /// Exams whose patient had other numbers before.
  const std::set<ExamId>& renumbered() const { return renumbered_; }
  /// Exams for which is_entered_by_hand() holds.
  const std::set<ExamId>& entered_by_hand() const { return entered_by_hand_; }
  /// Waiting exams (READY, OFFERED) by urgency, oldest first.
  const ByAge& by_age() const { return by_age_; }
  /// Requests that no regulator has taken up (REQUESTED) by urgency, oldest first.
  const ByAge& untouched() const { return untouched_; }
  /// Exams claimed by regulators' sessions.
  const std::set<std::pair<SessionId, ExamId>>& claimed() const { return claimed_; }
  /// The order with that order_hash(); none when it was never seen, or forgotten.
  const OrderRecord* order_of(const Bits128& key) const;
  /// Open exams of a patient, in id order.
  std::vector<ExamId> exams_of(const PatientKey& patient) const;
  /// The hospital's exams that have this accession number or study UID, in id order, without child
  /// exams. An empty text matches none.
  std::vector<ExamId> exams_numbered(EstablishmentId hospital, const std::string& accession,
                                     const std::string& uid) const;
  /// Exams of hospitals with `images_from_pacs`, without children and those that ended unread.
  const std::set<ExamId>& pacs_exams() const { return pacs_exams_; }
  /// The keys of the hospital's unmatched records that are not closed.
  std::vector<Bits128> unmatched_of(EstablishmentId hospital) const;
  /// The keys of the records for which is_shared() holds.
  const std::set<Bits128>& shared_offers() const { return shared_offers_; }
  /// (due_of(), key).
  const std::set<std::pair<FedTime, Bits128>>& unmatched_due() const { return unmatched_due_; }
  /// The person's session for that role; none when he never had one or it was forgotten.
  const Session* session_of(PersonId person, Role role) const;
  /// The reader as routing sees him.
  routing::ReaderView view_of(const Session& session) const;
  bool is_reachable(SiteId door) const;
  SiteWork work_of(SiteId site) const;
  /// Groups whose agreements name an overflow, ascending.
  const std::vector<GroupId>& groups_with_overflow() const { return groups_with_overflow_; }

  /// For snapshots only: an edit through this bypasses the indexes.
  Tables& tables_for_walk() { return tables_; }

  /// Sum of what every record alone says: equals digest() unless something is broken.
  Bits128 recomputed_digest() const;

 private:
  using NumberHashes = absl::InlinedVector<std::uint64_t, 4>;
  /// Where an exam stands in the indexes. The default is in none of them.
  struct Indexed {
    ExamState state = ExamState::none;
    Urgency urgency = Urgency::p2;
    std::optional<std::pair<routing::QueueKey, routing::Rank>> waiting;
    FedTime due;
    FedTime age, untouched;
    SessionId claimed;
    absl::InlinedVector<SiteId, 4> owed;
    bool is_counted = false, is_renumbered = false, is_of_pacs = false, is_by_hand = false;
    NumberHashes numbers;
  };
  /// Where a reader's session stands in the indexes, as last indexed.
  struct IndexedReader {
    routing::ReaderView view;  ///< but for what current() fills in
    bool busy = false;
    bool operator==(const IndexedReader&) const = default;
  };
  struct SiteLoad {
    std::uint16_t readers = 0, busy = 0;
  };
  /// What counts of a centre for its readers, now.
  struct SiteNow {
    SiteId site;
    bool is_reachable = false, is_degraded = false;
    std::uint16_t busy_percent = 0;
  };
  SiteNow now_of(SiteId site) const;
  void bring_up_to_date(routing::ReaderView& view, const SiteNow& door, const SiteNow& site) const;
  routing::ReaderView indexed_view_of(const Session& session) const;
  bool waits_for_long(const Exam& exam) const;
  Indexed place_of(const Exam& exam) const;
  void move_place(ExamId id, const Indexed& from, const Indexed& to);
  void index_exam(const Exam& exam);
  void index_session(SessionId id);
  Bits128 singles_digest() const;
  // imaging_index.cpp
  static NumberHashes number_hashes(const Exam& exam);
  bool is_of_pacs(const Exam& exam) const;
  /// After the directory has changed.
  void index_pacs_exams();
  void unlist(const Unmatched& record);

  // Replicated state. A new table goes into Tables, and a new single value into Scalars.
  Tables tables_;
  Forgotten forgotten_;
  Bits128 forgotten_hash_;  ///< 0 while nothing is forgotten
  Bits128 patient_secret_;
  Scalars scalars_;
  Directory directory_;
  Bits128 directory_hash_;
  std::vector<GroupId> groups_with_overflow_;

  /// The exams that this entry has changed, as last indexed. Any other stands where its record
  /// says.
  std::map<ExamId, Indexed> changed_;
  /// Left waiting by the last entry: whoever tells of that entry still looks at them.
  std::vector<ExamId> to_evict_;
  std::map<SessionId, IndexedReader> indexed_readers_;
  std::map<SiteId, SiteLoad> load_;
  routing::WaitingQueues waiting_;
  FreeReaders free_;  ///< into indexed_readers_
  ByTime due_;
  std::set<std::pair<SiteId, ExamId>> owed_;
  ByAge by_age_, untouched_;
  Finder by_patient_;
  Finder by_order_;
  std::set<std::pair<SessionId, ExamId>> claimed_;
  absl::btree_set<ExamId> reported_;
  std::set<ExamId> renumbered_, urgent_without_images_, entered_by_hand_;
  std::map<std::pair<PersonId, Role>, SessionId> by_person_;
  ByTime closed_orders_;
  ExamCounts counts_{};
  absl::btree_set<std::pair<std::uint64_t, ExamId>> by_number_;
  std::vector<EstablishmentId> pacs_hospitals_;  ///< ascending
  std::set<ExamId> pacs_exams_;
  std::set<std::pair<EstablishmentId, Bits128>> unmatched_by_hospital_;
  std::set<std::pair<FedTime, Bits128>> unmatched_due_;
  std::set<Bits128> shared_offers_;
  MemoIndex memo_index_;
  mutable ExamBriefs briefs_;
  Savepoint* savepoint_ = nullptr;
};

/// A P0 or P1 that has its protocol and waits for images.
constexpr bool is_urgent_without_images(ExamState state, Urgency urgency) {
  return urgency <= Urgency::p1 &&
         (state == ExamState::protocolled || state == ExamState::acquiring);
}

/// It came by phone, or by a form without an order number, so its written order may still arrive.
inline bool is_entered_by_hand(const Exam& exam) {
  return has(exam.flags, ExamFlag::phoned) ||
         std::string_view(exam.request.key.authority) == "board";
}

/// True if the exam, or a study that is linked to it, has that accession number or that UID.
bool has_number(const Exam& exam, const std::string& accession, const std::string& uid);

/// Is it to be done?
bool has_task(const Exam& exam, TaskKind kind);

/// How long the oldest of them has waited, of one urgency; 0: there is none.
Millis oldest(const State::ByAge& by_age, Urgency urgency, FedTime now);
/// When what is owed was written. Doors take turns to deliver it, and each turn has its own time.
FedTime owed_since(const Exam& exam, const Delivery& delivery);
/// How long ago the report was signed that has waited longest for a hospital. @param owner The door
/// that owes it; 0: any.
Millis oldest_owed(const State& state, SiteId owner, FedTime now);
/// Is its report, or the first look of a regulator, later than the class of its urgency allows?
bool is_late(const Exam& exam, const Directory& directory, FedTime now);

/// When time alone next does something to `exam`; 0: never. Pure function of the record,
/// and of the directory's rules and protocols alone: State::set_directory() counts on that.
FedTime next_due(const Exam& exam, const Directory& directory);

}  // namespace vigie::room
