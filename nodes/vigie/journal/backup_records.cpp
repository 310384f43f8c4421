#include "nodes/vigie/journal/backup_records.hpp"

#include <utility>

#include "messages/codec/stored_reports_codec.hpp"
#include "storage/journal/bytes.hpp"
#include "storage/journal/node_record.hpp"
#include "storage/journal/record.hpp"

namespace vigie::cli {
namespace {

using storage::ByteReader;
using storage::put_bits;
using storage::put_little;

/// Version 1 differs only in that no archive record is a blank.
constexpr std::uint16_t first_version = 1, current_version = 2;
constexpr std::size_t bytes_at_once = 1024 * 1024;
constexpr std::size_t records_at_once = 256;
constexpr std::size_t prefix_bytes = 5;

// In the order in which they come.
constexpr char head_kind = 'h';
constexpr char archive_kind = 'a';
constexpr char snapshot_kind = 's';
constexpr char log_kind = 'l';
constexpr char stored_reports_kind = 'k';
constexpr char signature_kind = 'g';

Result<void> put(const Bytes& out, char kind, std::string_view content) {
  std::string prefix(1, kind);
  put_little(prefix, static_cast<std::uint32_t>(content.size()));
  if (auto done = out(prefix); !done) return done;
  return out(content);
}

std::string encode(const BackupHead& head) {
  std::string bytes;
  put_little(bytes, current_version);
  storage::put_text(bytes, storage::encode(head.of));
  put_little(bytes, head.made.value);
  put_little(bytes, head.last.value);
  put_bits(bytes, head.chain);
  if (head.snapshot)
    storage::put_text(bytes, storage::encode(storage::StoredSnapshot{*head.snapshot}));
  return bytes;
}

Result<void> put_archive(const storage::Journal& journal, const Bytes& out) {
  Result<void> outcome;
  const auto scanned = journal.scan_archive({}, [&](const storage::ArchiveRecord& record) {
    std::string content;
    put_little(content, record.index.value);
    put_little(content, record.exam.value);
    content += record.bytes;
    outcome = put(out, archive_kind, content);
    return static_cast<bool>(outcome);
  });
  return scanned ? outcome : scanned;
}

/// What the snapshot does not hold already.
Result<void> put_log(const storage::Journal& journal, const BackupHead& head, const Bytes& out) {
  LogIndex from = next(head.snapshot ? head.snapshot->index : LogIndex{});
  auto chain = journal.chain(previous(from));
  while (chain && from <= head.last) {
    const auto entries = journal.read(from, head.last, bytes_at_once);
    if (!entries) return entries.error();
    std::string content;
    for (const LogEntry& entry : *entries) {
      chain = storage::chain_step(*chain, entry);
      storage::append_record(content, entry, *chain);
    }
    from = next(entries->back().index);
    if (auto done = put(out, log_kind, content); !done) return done;
  }
  return chain ? Result<void>{} : Result<void>{chain.error()};
}

Error damaged(const char* what) { return {Errc::corrupt, std::string("damaged: ") + what}; }

Result<BackupHead> put_journal(const storage::Journal& journal, UtcTime now, const Bytes& out) {
  BackupHead head{journal.recovered().identity, now, journal.last_index(), {}, journal.snapshot()};
  head.of.instance = {};
  head.of.boot = {};
  const auto chain = journal.chain(head.last);
  if (!chain) return chain.error();
  head.chain = *chain;
  if (auto done = put(out, head_kind, encode(head)); !done) return done.error();
  if (auto done = put_archive(journal, out); !done) return done.error();
  for (std::uint32_t number = 0; head.snapshot; ++number) {
    const auto chunk = journal.read_snapshot_chunk(number);
    if (!chunk) return chunk.error();
    if (chunk->empty()) break;
    if (auto done = put(out, snapshot_kind, *chunk); !done) return done.error();
  }
  if (auto done = put_log(journal, head, out); !done) return done.error();
  const auto stored = journal.value(codec::stored_reports_key);
  if (!stored) return stored.error();
  if (auto done = put(out, stored_reports_kind, stored->value_or("")); !done) return done.error();
  return head;
}

}  // namespace

Result<BackupHead> write_backup(const storage::Journal& journal, UtcTime now, const Bytes& out,
                                const std::optional<link::KeyPair>& node_key) {
  BackupDigest digest;
  auto head = put_journal(journal, now, [&](std::string_view bytes) {
    digest.add(bytes);
    return out(bytes);
  });
  if (!head || !node_key) return head;
  if (auto done = put(out, signature_kind, digest.sign(*node_key)); !done) return done.error();
  head->signer = node_key->public_key;
  return head;
}

Result<void> BackupReader::take(std::string_view bytes) {
  waiting_ += bytes;
  std::size_t at = 0;
  while (true) {
    ByteReader reader{std::string_view{waiting_}.substr(at)};
    const auto kind = static_cast<char>(reader.little<std::uint8_t>());
    const auto content = reader.take(reader.little<std::uint32_t>());
    if (!reader.ok()) break;
    if (auto taken = take_record(kind, content); !taken) return taken;
    digest_.add(std::string_view{waiting_}.substr(at, prefix_bytes + content.size()));
    at += prefix_bytes + content.size();
  }
  waiting_.erase(0, at);
  return {};
}

Result<void> BackupReader::take_record(char kind, std::string_view content) {
  if (!head_)
    return kind == head_kind ? take_head(content) : damaged("the header record is missing");
  if (head_->signer) return damaged("a record follows the signature");
  if (kind != archive_kind && kind != snapshot_kind) {
    if (auto done = end_snapshot(); !done) return done;
  }
  switch (kind) {
    case archive_kind: {
      ByteReader reader{content};
      const LogIndex index{reader.little<std::uint64_t>()};
      const ExamId exam{reader.little<std::uint64_t>()};
      if (!reader.ok() || !index) return damaged("invalid archive record");
      if (journal_) archive_.archive.push_back({index, exam, std::string{reader.rest()}});
      return archive_.archive.size() < records_at_once ? Result<void>{} : write_archive();
    }
    case snapshot_kind: {
      const std::uint32_t number = chunks_++;
      return journal_ ? journal_->write_snapshot_chunk(number, std::string{content})
                      : Result<void>{};
    }
    case log_kind:
      return take_entries(content);
    case stored_reports_kind: {
      storage::WriteBatch batch;
      batch.values = {{codec::stored_reports_key, std::string{content}}};
      return journal_ && !content.empty() ? journal_->write(batch) : Result<void>{};
    }
    case signature_kind:
      head_->signer = digest_.signer_of(content);
      return head_->signer ? Result<void>{} : damaged("the signature does not match the content");
    default:
      return Error{Errc::wrong_version, "made by a later release"};
  }
}

Result<void> BackupReader::take_head(std::string_view content) {
  ByteReader reader{content};
  const auto version = reader.little<std::uint16_t>();
  if (version != first_version && version != current_version) {
    return Error{Errc::wrong_version, "made by a later release"};
  }
  const auto of = storage::decode_identity(reader.text());
  if (!of) return of.error();
  BackupHead head;
  head.of = *of;
  head.made = {reader.little<std::int64_t>()};
  head.last = {reader.little<std::uint64_t>()};
  head.chain = reader.bits();
  if (!reader.at_end()) {
    const auto snapshot = storage::decode_snapshot(reader.text());
    if (!snapshot) return snapshot.error();
    head.snapshot = snapshot->meta;
  }
  if (!reader.ok() || !reader.at_end()) return damaged("the header record has the wrong length");
  auto opened = open_(head);
  if (!opened) return opened.error();
  journal_ = *opened;
  head_ = std::move(head);
  return {};
}

Result<void> BackupReader::write_archive() {
  const storage::WriteBatch batch = std::exchange(archive_, {});
  return journal_ ? journal_->write(batch) : Result<void>{};
}

/// The archive is there through the snapshot's index before the snapshot is (design D13).
Result<void> BackupReader::end_snapshot() {
  if (std::exchange(has_snapshot_, true)) return {};
  if (auto written = write_archive(); !written || !head_->snapshot) return written;
  last_ = head_->snapshot->index;
  chain_ = head_->snapshot->chain;
  return journal_ ? journal_->finish_snapshot(*head_->snapshot) : Result<void>{};
}

Result<void> BackupReader::take_entries(std::string_view content) {
  storage::WriteBatch batch;
  for (std::size_t at = 0; at < content.size();) {
    const auto record = storage::record_at(content, at);
    if (!record) return record.error();
    chain_ = storage::chain_step(chain_, *record);
    if (record->index != next(last_) || record->chain != chain_) {
      return damaged("the log's hash chain is broken");
    }
    last_ = record->index;
    if (journal_) batch.entries.push_back(record->entry());
    at = record->end;
  }
  return journal_ ? journal_->write(batch) : Result<void>{};
}

Result<BackupHead> BackupReader::finish() {
  if (!head_ || !waiting_.empty()) return damaged("the last records are missing");
  if (auto done = end_snapshot(); !done) return done.error();
  if (last_ != head_->last || chain_ != head_->chain)
    return damaged("the log does not end where the header says");
  return *head_;
}

}  // namespace vigie::cli
