// Backups without files: what is sealed opens for one key and whole only, and a journal comes out
// of it as it went in, but for what votes.
#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "nodes/vigie/journal/backup_records.hpp"
#include "nodes/vigie/journal/centre_keys.hpp"
#include "nodes/vigie/journal/encrypted_stream.hpp"
#include "storage/journal/node_record.hpp"
#include "storage/memory/memory_disk.hpp"

namespace vigie::cli {
namespace {

using storage::OpenMode;

std::string sealed(const std::string& text, const PublicKey& to) {
  std::ostringstream out;
  StreamEncryptor sealer(out, to);
  for (std::size_t at = 0; at < text.size(); at += 1000) sealer.add(text.substr(at, 1000));
  sealer.finish();
  return out.str();
}

struct Opened {
  Errc code = Errc::ok;
  std::string text;
};
Opened opened(const std::string& bytes, const link::KeyPair& keys) {
  std::istringstream in(bytes);
  Opened got;
  const auto done = decrypt_stream(in, keys, [&](std::string_view piece) -> Result<void> {
    got.text += piece;
    return {};
  });
  if (!done) got.code = done.error().code;
  return got;
}

TEST(EncryptedStream, OpensForItsKeyAloneWhateverItsLength) {
  const link::KeyPair keys = link::make_key_pair(), others = link::make_key_pair();
  for (const std::size_t size : {0, 1, 65'535, 65'536, 65'537, 131'072, 200'000}) {
    const std::string text(size, 'x'), bytes = sealed(text, keys.public_key);
    EXPECT_EQ(opened(bytes, keys).text, text);
    EXPECT_EQ(opened(bytes, keys).code, Errc::ok) << size;
    EXPECT_EQ(opened(bytes, others).code, Errc::unauthorised);
    EXPECT_EQ(bytes.find("xxxx"), std::string::npos);
  }
}

TEST(EncryptedStream, IsRefusedCutShortChangedOrContinued) {
  const link::KeyPair keys = link::make_key_pair();
  const std::string bytes = sealed(std::string(150'000, 'x'), keys.public_key);
  constexpr std::size_t head = 15 + 80 + 24, piece = 65'536 + 17;
  for (const std::size_t size : {std::size_t{0}, std::size_t{14}, std::size_t{100}, head,
                                 head + piece, head + 2 * piece, bytes.size() - 1}) {
    EXPECT_NE(opened(bytes.substr(0, size), keys).code, Errc::ok) << size;
  }
  for (const std::size_t at : {std::size_t{3}, std::size_t{100}, head + 5, bytes.size() - 1}) {
    std::string changed = bytes;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    EXPECT_EQ(opened(changed, keys).code, Errc::corrupt) << at;
  }
  EXPECT_EQ(opened(bytes + "x", keys).code, Errc::corrupt);
}

LogEntry entry(std::uint64_t index) {
  return {{index}, {3}, EntryKind::command, Payload("entry " + std::to_string(index))};
}

std::unique_ptr<storage::Journal> open(storage::MemoryDisk& disk, OpenMode mode) {
  auto journal = open_memory(disk, mode, {"france", "lyon", {1, 2}, {}});
  EXPECT_TRUE(journal);
  return std::move(*journal);
}

/// Snapshot at 10 of 25 entries, two closed exams, a report that waits; it has voted.
void fill(storage::Journal& journal) {
  storage::WriteBatch batch;
  for (std::uint64_t i = 1; i <= 25; ++i) batch.entries.push_back(entry(i));
  batch.hard = HardState{{3}, {1}};
  batch.archive = {{{4}, {40}, "closed"}, {{7}, {41}, "closed too"}};
  batch.values = {{"kept", "3:abc"}, {"commit", "24"}};
  batch.generation = Generation{0x02a1b2c3};
  ASSERT_TRUE(journal.write(batch));
  ASSERT_TRUE(journal.write_snapshot_chunk(0, "room "));
  ASSERT_TRUE(journal.write_snapshot_chunk(1, "at ten"));
  ASSERT_TRUE(journal.finish_snapshot({{10}, {3}, *journal.chain({10}), 11}));
}

std::string records_of(const storage::Journal& journal,
                       const std::optional<link::KeyPair>& node_key = std::nullopt) {
  std::string bytes;
  const auto append = [&](std::string_view piece) -> Result<void> {
    bytes += piece;
    return {};
  };
  EXPECT_TRUE(write_backup(journal, {5000}, append, node_key));
  return bytes;
}

Result<BackupHead> read(std::string_view bytes, storage::Journal* into, std::size_t piece = 7) {
  BackupReader reader([&](const BackupHead&) { return Result<storage::Journal*>{into}; });
  for (; !bytes.empty(); bytes.remove_prefix(std::min(piece, bytes.size()))) {
    if (auto taken = reader.take(bytes.substr(0, piece)); !taken) return taken.error();
  }
  return reader.finish();
}

TEST(BackupRecords, MakeTheSameJournalWithoutWhatVotes) {
  storage::MemoryDisk from, to;
  auto lyon = open(from, OpenMode::write);
  fill(*lyon);
  lyon = open(from, OpenMode::read);
  const auto copy = open(to, OpenMode::write);
  const auto head = read(records_of(*lyon), copy.get());
  ASSERT_TRUE(head) << head.error().what;
  EXPECT_EQ(head->of, (storage::Identity{"france", "lyon", {}, {}, {0x02a1b2c3}}));
  EXPECT_EQ(head->made, UtcTime{5000});
  EXPECT_EQ(head->last, LogIndex{25});
  EXPECT_EQ(copy->last_index(), LogIndex{25});
  EXPECT_EQ(*copy->chain({25}), *lyon->chain({25}));
  EXPECT_EQ(*copy->read({11}, {25}, 10'000), *lyon->read({11}, {25}, 10'000));
  EXPECT_EQ(copy->snapshot(), lyon->snapshot());
  EXPECT_EQ(*copy->read_snapshot_chunk(1), "at ten");
  EXPECT_EQ(*copy->archived({41}), *lyon->archived({41}));
  EXPECT_EQ(*copy->value("kept"), "3:abc");
  EXPECT_EQ(*copy->value("commit"), std::nullopt);
  EXPECT_TRUE(copy->verify());
  const auto again = open(to, OpenMode::read);
  EXPECT_EQ(again->recovered().hard, HardState{});
}

/// Who knows no generations compares the whole text with its federation's name.
TEST(JournalIdentity, OfALaterGenerationIsAnotherFederationsToEarlierReleases) {
  storage::Identity identity{"france", "lyon", {1, 2}, {3}, {0x02a1b2c3}};
  const std::string bytes = storage::encode(identity);
  EXPECT_NE(bytes.find("france, generation 2-a1b2c3"), std::string::npos);
  EXPECT_EQ(*storage::decode_identity(bytes), identity);
  for (const char* name : {"france, generation ", "france, generation 2", "x, generation 999-1"}) {
    identity = {name, "lyon", {1, 2}, {3}};
    EXPECT_EQ(*storage::decode_identity(storage::encode(identity)), identity) << name;
  }
}

TEST(BackupRecords, AreRefusedWithoutTheirEndOrABeginning) {
  storage::MemoryDisk disk;
  const auto lyon = open(disk, OpenMode::write);
  fill(*lyon);
  const std::string bytes = records_of(*lyon);
  EXPECT_TRUE(read(bytes, nullptr));
  std::size_t refused = 0;
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    refused += read(bytes.substr(0, size), nullptr, 4096) ? 0 : 1;
  }
  // What is kept comes last: without it the log is whole. That the file is, its seal says.
  EXPECT_GE(refused, bytes.size() - 1);
  EXPECT_FALSE(read(bytes.substr(bytes.find("entry 11") - 46), nullptr));
}

TEST(BackupSignature, NamesTheCurveKeyThatMadeIt) {
  for (int i = 0; i < 20; ++i) {  // both signs of the Edwards point occur
    const link::KeyPair node = link::make_key_pair();
    BackupDigest digest;
    digest.add("records");
    const std::string signature = digest.sign(node);
    EXPECT_EQ(digest.signer_of(signature), node.public_key);
    EXPECT_EQ(digest.signer_of(signature.substr(1)), std::nullopt);
    digest.add("!");
    EXPECT_EQ(digest.signer_of(signature), std::nullopt);
  }
}

TEST(BackupSignature, NoChangedOrAddedByteKeepsTheSigner) {
  storage::MemoryDisk disk;
  const auto lyon = open(disk, OpenMode::write);
  fill(*lyon);
  const link::KeyPair node = link::make_key_pair();
  const std::string bytes = records_of(*lyon, node);
  const auto is_signed_by_node = [&](const std::string& file) {
    const auto head = read(file, nullptr, 4096);
    return head && head->signer == node.public_key;
  };
  EXPECT_EQ(read(bytes, nullptr)->signer, node.public_key);
  EXPECT_EQ(read(records_of(*lyon), nullptr)->signer, std::nullopt);
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    std::string changed = bytes;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    EXPECT_FALSE(is_signed_by_node(changed)) << at;
  }
  EXPECT_FALSE(is_signed_by_node(bytes + std::string("k\1\0\0\0x", 6)));
}

TEST(SignerCheck, TrustsOnlyTheOperatorsKeys) {
  const PublicKey lyon{1}, stranger{2};
  for (const bool is_required : {false, true}) {
    const SignerPolicy listed{{{"lyon", lyon}}, "site.toml", is_required};
    const SignerPolicy no_keys{{}, "", is_required};
    EXPECT_TRUE(check_signer(lyon, listed)->is_verified);
    EXPECT_EQ(check_signer(stranger, listed).error().code, Errc::unauthorised);
    for (const auto& verdict : {check_signer(std::nullopt, listed), check_signer(lyon, no_keys),
                                check_signer(std::nullopt, no_keys)}) {
      ASSERT_EQ(static_cast<bool>(verdict), !is_required);
      EXPECT_TRUE(!verdict || !verdict->is_verified);
    }
  }
}

}  // namespace
}  // namespace vigie::cli
