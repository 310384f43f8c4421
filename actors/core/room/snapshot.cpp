// The photograph of a room, in pieces (design D13).
//
// Format 7: blocks of {u32 length, bytes}. Block 0: magic, format, digest, counts of the four
// tables; block 1: scalars; block 2: directory; then the records of exams, sessions, orders, parked
// reports, each table in the order of its ids; last a seal, the chained hash of all blocks before.
// All canonical bytes, so equal rooms give equal photographs.
//
// Format 8 is written once the room holds any state of level 9. It has a PrivacyBlock after the
// scalars, and the accounts after the parked reports.
//
// Format 9 is written while the room holds unmatched studies or AI results. It is format 8 with
// their count at the end of the PrivacyBlock, and their records after the accounts.
//
// Format 10 is written once the room has import records or objections. It is format 9 with their
// two counts at the end of the PrivacyBlock, and their records after the unmatched ones.
//
// Format 11 is written while the room holds memos. It adds their count and records in the same way.
// Format 12 does so for link records.
#include <algorithm>
#include <array>
#include <utility>

#include "actors/core/room/room.hpp"
#include "actors/core/room/state/blank.hpp"

namespace vigie::room {
namespace {

constexpr std::uint32_t magic = 0x45494756;  // "VGIE"
constexpr std::uint32_t format = 7, privacy_format = 8, unmatched_format = 9, imports_format = 10,
                        memos_format = 11, links_format = 12;
constexpr int table_count = 10;
static_assert(table_count == State::Tables::count,
              "a new table needs a format that has its count, and a section in the loader");
/// The sections of a SnapshotLoader after the head, the scalars and the directory.
constexpr int first_table_section = 3, seal_section = first_table_section + table_count;

struct Head {
  std::uint32_t magic_word = magic;
  std::uint32_t format_number = format;
  Bits128 digest;
  std::array<std::uint64_t, 4> counts{};
};
template <class F, Is<Head> T>
void fields(F&& f, T& x) {
  f(x.magic_word, x.format_number, x.digest, x.counts);
}

struct PrivacyBlock {
  Forgotten forgotten;
  Bits128 patient_secret;
  std::uint64_t accounts = 0;
  std::uint64_t unmatched = 0;                ///< written from format 9 on
  std::uint64_t imports = 0, objections = 0;  ///< written from format 10 on
  std::uint64_t memos = 0;                    ///< written from format 11 on
  std::uint64_t links = 0;                    ///< written in format 12
  bool operator==(const PrivacyBlock&) const = default;
};
template <class F, Is<PrivacyBlock> T>
void fields(F&& f, T& x) {
  f(x.forgotten, x.patient_secret, x.accounts);
}

bool has_known_format(const Head& head) {
  return head.format_number >= format && head.format_number <= links_format;
}

std::uint32_t format_for(const PrivacyBlock& privacy) {
  if (privacy.links > 0) return links_format;
  if (privacy.memos > 0) return memos_format;
  if (privacy.imports > 0 || privacy.objections > 0) return imports_format;
  if (privacy.unmatched > 0) return unmatched_format;
  return privacy == PrivacyBlock{} ? format : privacy_format;
}

std::string privacy_bytes(const PrivacyBlock& privacy) {
  Writer writer;
  writer.put(privacy);
  if (format_for(privacy) >= unmatched_format) writer.put(privacy.unmatched);
  if (format_for(privacy) >= imports_format) writer(privacy.imports, privacy.objections);
  if (format_for(privacy) >= memos_format) writer.put(privacy.memos);
  if (format_for(privacy) >= links_format) writer.put(privacy.links);
  return std::string(writer.bytes());
}

bool read_privacy(std::string_view block, std::uint32_t format_number, PrivacyBlock& privacy) {
  Reader reader(block);
  reader.get(privacy);
  if (format_number >= unmatched_format) reader.get(privacy.unmatched);
  if (format_number >= imports_format) reader(privacy.imports, privacy.objections);
  if (format_number >= memos_format) reader.get(privacy.memos);
  if (format_number >= links_format) reader.get(privacy.links);
  return reader.ok() && reader.at_end() && format_for(privacy) == format_number;
}

/// @param hash Of the next block.
void add_to_seal(Bits128& seal, const Bits128& hash) { seal = hash_canonical(seal, hash); }

/// Calls `take` for each whole block of `bytes`. @return the position after the last one.
template <class Take>
std::size_t for_each_block(std::string_view bytes, const Take& take) {
  std::size_t at = 0;
  while (bytes.size() - at >= 4) {
    std::uint32_t size = 0;
    std::memcpy(&size, bytes.data() + at, sizeof size);
    if (bytes.size() - at - 4 < size || !take(bytes.substr(at + 4, size))) break;
    at += 4 + size;
  }
  return at;
}

Error corrupt(const char* what) { return {Errc::corrupt, what}; }

}  // namespace

struct Room::Photograph {
  LogIndex index;
  std::string head;  ///< the blocks before the tables, written first
  int table = 0;     ///< being walked; table_count: the seal is due; beyond: complete
  Bits128 seal;
};

Room::Room() = default;
Room::~Room() = default;
Room::Room(Room&&) noexcept = default;
Room& Room::operator=(Room&&) noexcept = default;

void Room::begin_snapshot() {
  VIGIE_ASSERT(!photograph_);
  photograph_ = std::make_unique<Photograph>();
  photograph_->index = applied();
  Head head;
  head.digest = digest();
  head.counts = {state_.exams().size(), state_.sessions().size(), state_.orders().size(),
                 state_.parked().size()};
  const PrivacyBlock privacy{state_.forgotten(),       state_.patient_secret(),
                             state_.accounts().size(), state_.unmatched().size(),
                             state_.imports().size(),  state_.objections().size(),
                             state_.memos().size(),    state_.links().size()};
  head.format_number = format_for(privacy);
  Writer writer(photograph_->head);
  writer.put(canonical_bytes(head));
  writer.put(canonical_bytes(state_.scalars()));
  if (head.format_number != format) writer.put(privacy_bytes(privacy));
  writer.put(canonical_bytes(state_.directory()));
  State::Tables::each(state_.tables_for_walk(), [](auto& table) { table.begin_walk(); });
}

bool Room::snapshot_begun() const { return photograph_ != nullptr; }
LogIndex Room::snapshot_index() const { return photograph_ ? photograph_->index : LogIndex{}; }

void Room::abandon_snapshot() {
  photograph_.reset();
  State::Tables::each(state_.tables_for_walk(), [](auto& table) { table.end_walk(); });
}

std::string Room::next_snapshot_piece(std::size_t bytes_max) {
  VIGIE_ASSERT(photograph_);
  Photograph& p = *photograph_;
  std::string piece = std::move(p.head);
  p.head.clear();
  int number = 0;
  State::Tables::each(state_.tables_for_walk(), [&](auto& table) {
    const bool is_next = number++ == p.table && piece.size() < bytes_max;
    if (is_next && table.walk(piece, bytes_max)) ++p.table;
  });
  for_each_block(piece,
                 [&](std::string_view block) { return add_to_seal(p.seal, hash_of(block)), true; });
  if (p.table == table_count && piece.size() < bytes_max) {
    Writer(piece).put(canonical_bytes(p.seal));
    ++p.table;
  }
  if (piece.empty()) abandon_snapshot();  // complete: nothing more to keep
  return piece;
}

void ArchiveEnd::add(LogIndex index, ExamId exam, std::string_view bytes) {
  ++count;
  hash = hash_canonical(hash, index, exam, record_hash(bytes));
}

Result<SnapshotArchive> archive_of_snapshot(std::string_view beginning) {
  Head head;
  Scalars scalars;
  PrivacyBlock privacy;
  int block_number = 0;
  bool readable = true;
  const auto blocks_needed = [&] { return head.format_number == format ? 2 : 3; };
  for_each_block(beginning, [&](std::string_view block) {
    if (block_number == 0) readable = from_canonical(block, head);
    if (block_number == 1) readable = from_canonical(block, scalars);
    if (block_number == 2) readable = read_privacy(block, head.format_number, privacy);
    return readable && ++block_number < blocks_needed();
  });
  const bool known = head.magic_word == magic && has_known_format(head);
  if (!readable || !known || block_number < blocks_needed()) return corrupt("snapshot header");
  return SnapshotArchive{
      scalars.index, {scalars.archived, scalars.archive_hash}, std::move(privacy.forgotten)};
}

Result<void> SnapshotLoader::feed(std::string_view piece) {
  pending_.append(piece);
  Result<void> taken;
  const std::size_t at = for_each_block(pending_, [&](std::string_view block) {
    const Bits128 hash = hash_of(block);
    taken = take_block(block, hash);
    if (section_ <= seal_section) add_to_seal(seal_, hash);
    return static_cast<bool>(taken);
  });
  pending_.erase(0, at);
  return taken;
}

Result<void> SnapshotLoader::take_privacy(std::string_view block) {
  PrivacyBlock privacy;
  if (!read_privacy(block, format_, privacy)) return corrupt("erasures");
  room_.state_.set_forgotten(std::move(privacy.forgotten));
  room_.state_.set_patient_secret(privacy.patient_secret);
  counts_[4] = privacy.accounts;
  counts_[5] = privacy.unmatched;
  counts_[6] = privacy.imports;
  counts_[7] = privacy.objections;
  counts_[8] = privacy.memos;
  counts_[9] = privacy.links;
  return {};
}

void SnapshotLoader::drop(const Bits128& hash) { dropped_ = plus(dropped_, hash); }

Result<void> SnapshotLoader::take_block(std::string_view block, const Bits128& hash) {
  State& state = room_.state_;
  const auto next_section = [&] {
    while (section_ >= first_table_section && section_ < seal_section &&
           counts_[static_cast<std::size_t>(section_ - first_table_section)] == 0) {
      ++section_;
    }
  };
  switch (section_) {
    case 0: {
      Head head;
      if (!from_canonical(block, head)) return corrupt("head");
      if (head.magic_word != magic) return corrupt("not a snapshot of the waiting room");
      if (!has_known_format(head)) return corrupt("unknown format");
      digest_ = head.digest;
      std::ranges::copy(head.counts, counts_.begin());
      format_ = head.format_number;
      awaits_privacy_ = format_ != format;
      section_ = 1;
      return {};
    }
    case 1:
      if (!from_canonical(block, state.edit_scalars())) return corrupt("scalars");
      section_ = 2;
      return {};
    case 2: {
      if (std::exchange(awaits_privacy_, false)) return take_privacy(block);
      Directory directory;
      if (!from_canonical(block, directory)) return corrupt("directory");
      directory.build_index();
      state.set_directory(std::move(directory));
      section_ = 3;
      break;
    }
    case 3: {
      Exam exam;
      if (!from_canonical(block, exam) || state.exams().contains(exam.id)) return corrupt("exam");
      is_trial_ ? drop(hash) : state.load_exam(std::move(exam), block, hash);
      --counts_[0];
      break;
    }
    case 4: {
      Session session;
      if (!from_canonical(block, session) || state.sessions().find(session.id)) {
        return corrupt("session");
      }
      state.insert_session(std::move(session));
      --counts_[1];
      break;
    }
    case 5: {
      OrderRecord order;
      if (!from_canonical(block, order) || state.orders().contains(order.exam))
        return corrupt("order");
      is_trial_ ? drop(hash) : state.load_order(order, block, hash);
      --counts_[2];
      break;
    }
    case 6: {
      ParkedReport report;
      if (!from_canonical(block, report)) return corrupt("parked report");
      state.insert_parked(std::move(report));
      --counts_[3];
      break;
    }
    case 7: {
      StoredAccount account;
      if (!from_canonical(block, account) || state.accounts().find(account.key)) {
        return corrupt("account");
      }
      state.insert_account(std::move(account));
      --counts_[4];
      break;
    }
    case 8: {
      Unmatched record;
      if (!from_canonical(block, record) || state.unmatched().find(record.key)) {
        return corrupt("unmatched study");
      }
      state.put_unmatched(std::move(record));
      --counts_[5];
      break;
    }
    case 9: {
      ImportRecord record;
      if (!from_canonical(block, record) || state.imports().find(record.local)) {
        return corrupt("import record");
      }
      state.put_import(std::move(record));
      --counts_[6];
      break;
    }
    case 10: {
      Objection objection;
      if (!from_canonical(block, objection) || state.has_objected(objection.patient)) {
        return corrupt("objection");
      }
      state.insert_objection(objection.patient);
      --counts_[7];
      break;
    }
    case 11: {
      Memo memo;
      if (!from_canonical(block, memo) || state.memos().contains(memo.key)) return corrupt("memo");
      is_trial_ ? drop(hash) : state.load_memo(std::move(memo), block, hash);
      --counts_[8];
      break;
    }
    case 12: {
      StoredLink link;
      if (!from_canonical(block, link)) return corrupt("link record");
      state.put_link(std::move(link));
      --counts_[9];
      break;
    }
    case seal_section:
      if (block != canonical_bytes(seal_)) return corrupt("seal");
      section_ = seal_section + 1;
      return {};
    default:
      return corrupt("more records than the header declares");
  }
  next_section();
  return {};
}

Result<Room> SnapshotLoader::finish() {
  if (section_ != seal_section + 1 || !pending_.empty()) return corrupt("incomplete");
  room_.state_.settle();
  if (plus(room_.digest(), dropped_) != digest_) return corrupt("digest differs");
  return std::move(room_);
}

}  // namespace vigie::room
