#include "messages/codec/peer_codec.hpp"

#include <xxhash.h>

#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"
#include "messages/schema/vigie.capnp.h"

namespace vigie::codec {

namespace r = replica;
using RaftBody = schema::RaftMessage::Body;

static std::uint64_t pack_position(transport::Position position) {
  return std::uint64_t{position.transfer} << 32 | position.offset;
}

static transport::Position unpack_position(std::uint64_t both) {
  return {static_cast<std::uint32_t>(both >> 32), static_cast<std::uint32_t>(both)};
}

// clang-format off
RECORD(r::VoteRequest, RaftBody::VoteRequest,
  VALUE(pre, Pre)
  VALUE(transfer, Transfer)
  VALUE(last_index, LastIndex)
  VALUE(last_term, LastTerm))

RECORD(r::VoteAnswer, RaftBody::VoteAnswer,
  VALUE(pre, Pre)
  VALUE(granted, Granted))

RECORD(LogEntry, schema::LogEntry,
  PREFIX("entry.")
  VALUE(index, Index)
  VALUE(term, Term)
  VALUE(kind, Kind)
  REQUIRE(x.kind <= EntryKind::configuration, bad_value, Kind)  // it could not be stored faithfully
  DATA(payload, Payload, limits::large_entry_bytes)
  VALUE(checksum, Checksum))

RECORD(r::Append, RaftBody::Append,
  VALUE(prev_index, PrevIndex)
  VALUE(prev_term, PrevTerm)
  VALUE(commit, Commit)
  VALUE(synced, Synced)
  OMIT_EMPTY(LIST(entries, Entries, entries_per_append)))

RECORD(r::AppendAnswer, RaftBody::AppendAnswer,
  VALUE(ok, Ok)
  VALUE(index, Index)
  VALUE(hint_index, HintIndex)
  VALUE(hint_term, HintTerm)
  VALUE(damaged, Damaged)
  VALUE(commit, Commit))

RECORD(r::Heartbeat, RaftBody::Heartbeat,
  VALUE(commit, Commit)
  VALUE(round, Round)
  VALUE(synced, Synced))

RECORD(r::HeartbeatAnswer, RaftBody::HeartbeatAnswer,
  VALUE(round, Round)
  VALUE(holds_chunk, HoldsChunk))

RECORD(SnapshotMeta, RaftBody::SnapshotChunk,
  VALUE(index, Index)
  VALUE(term, LastTerm)
  GROUP(chain, Chain)
  VALUE(bytes, Size))

RECORD(r::SnapshotChunk, RaftBody::SnapshotChunk,
  FLAT(meta)
  VALUE(number, Number)
  DATA(bytes, Bytes, limits::snapshot_chunk_bytes)
  VALUE(is_compressed, Compressed))

RECORD(r::SnapshotAnswer, RaftBody::SnapshotAnswer,
  VALUE(index, Index)
  VALUE(next, Next))

UNION(r::MessageBody, RaftBody,
  CASE(r::VoteRequest, VoteRequest)
  CASE(r::VoteAnswer, VoteAnswer)
  CASE(r::Append, Append)
  CASE(r::AppendAnswer, AppendAnswer)
  CASE(r::Heartbeat, Heartbeat)
  CASE(r::HeartbeatAnswer, HeartbeatAnswer)
  CASE(r::SnapshotChunk, SnapshotChunk)
  CASE(r::SnapshotAnswer, SnapshotAnswer)
  VOID_CASE(r::TimeoutNow, TimeoutNow))

RECORD(r::Message, schema::RaftMessage,
  VALUE(to, To)
  VALUE(term, Term)
  CUSTOM(body, write(wire.getBody(), x.body), ))  // read_raft() reads it
// clang-format on

/// Leaves out a message of a newer version.
static void read_raft(schema::RaftMessage::Reader wire, std::vector<r::Message>& messages) {
  r::Message& message = messages.emplace_back();
  read(wire, message);
  if (read(wire.getBody(), message.body)) return;
  if (wire.getBody().isNone()) throw Refused{Errc::malformed, "raft: none"};
  messages.pop_back();
}

// clang-format off
RECORD(transport::Flow, schema::Flow,
  VALUE(sent, Sent)
  VALUE(seen, Seen)
  VALUE(stamp, Stamp)
  VALUE(echo, Echo)
  VALUE(held_ms, HeldMs)
  VALUE(run, Run)
  VALUE(wants_reply, WantsReply)
  VALUE(wants_positions, WantsPositions)
  OMIT_EMPTY(LIST_OF(positions, Positions, transport::lane_count,
                     list.set(i, pack_position(x.positions[i])),
                     x.positions.push_back(unpack_position(list[i])))))

RECORD(transport::Position, schema::Piece,
  VALUE(transfer, Transfer)
  VALUE(offset, Offset))

RECORD(transport::Piece, schema::Piece,
  PREFIX("piece.")
  VALUE(lane, Lane)
  REQUIRE(wire.getLane() < transport::lane_count, bad_value, Lane)
  FLAT(at)
  VALUE(size, Size)
  REQUIRE(x.size <= transport::transfer_bytes_max, too_large, Size)
  VALUE(oldest, Oldest)
  DATA(bytes, Bytes, transport::piece_bytes_max))

RECORD(transport::Relayed, schema::Relayed,
  PREFIX("relayed.")
  VALUE(origin, Origin)
  VALUE(destination, Destination)
  DATA(frame, Frame, limits::peer_frame_bytes))

RECORD(Renewal, schema::Renewal,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(mark, Mark)
  VALUE(site, Site))

RECORD(SiteService, schema::SiteService,
  VALUE(site, Site)
  VALUE(problem, Problem)
  VALUE(via, Via))

RECORD(r::LogPosition, schema::SiteStatus,
  VALUE(index, Kept)
  VALUE(term, KeptTerm))

RECORD(ListedExam, schema::ListedExam,
  VALUE(exam, Exam)
  VALUE(hospital, Hospital)
  ENUM(urgency, Urgency)
  ENUM(state, State)
  VALUE(since, Since))

RECORD(LocalSummary, schema::LocalSummary,
  ENUM(state, State)
  VALUE(since, Since)
  VALUE(is_frozen, Frozen)
  VALUE(exams, Exams)
  VALUE(waiting_count, WaitingCount)
  VALUE(stored_messages, StoredMessages)
  LIST(waiting, Waiting, listed_exams_count)
  LIST(side_changes, SideChanges, listed_exams_count))

RECORD(SiteStatus, schema::SiteStatus,
  VALUE(sessions, Sessions)
  VALUE(readers, Readers)
  VALUE(applied, Applied)
  VALUE(commit, Commit)
  VALUE(term, Term)
  GROUP(digest, Digest)
  VALUE(leader, Leader)
  VALUE(unreplicated, Unreplicated)
  VALUE(undelivered, Undelivered)
  NAME(version, Version)
  VALUE(archive_complete, ArchiveComplete)
  VALUE(intake_stopped, IntakeStopped)
  FLAT(kept)
  VALUE(archive_checked, ArchiveChecked)
  VALUE(halted_at, HaltedAt)
  VALUE(disk_slow, DiskSlow)
  VALUE(utc, UtcMs)
  VALUE(refuses_you, RefusesYou)
  VALUE(service_problem, ServiceProblem)
  VALUE(via, Via)
  VALUE(hears_you, HearsYou)
  VALUE(erased, Erased)
  VALUE(counted, Counted)
  OMIT_EMPTY(VALUES(reaches, Reaches, limits::sites_count))
  OMIT_EMPTY(LIST(services, Services, limits::sites_count))
  OMIT_IF(x.local == LocalSummary{}, STRUCT(local, Local))
  OMIT_EMPTY(VALUES(slowed_keys, SlowedKeys, slowed_senders_count))
  OMIT_EMPTY(VALUES(slowed_hospitals, SlowedHospitals, slowed_senders_count)))

RECORD(ArchiveWish, schema::ArchiveWish,
  VALUE(through, Through)
  VALUE(index, Index)
  VALUE(exam, Exam)
  VALUE(offset, Offset))

RECORD(ArchivePiece, schema::ArchivePiece,
  PREFIX("piece.")
  VALUE(index, Index)
  VALUE(exam, Exam)
  VALUE(size, Size)
  REQUIRE(x.size <= archive_record_bytes, too_large, Size)
  DATA(bytes, Bytes, limits::snapshot_chunk_bytes))

RECORD(ArchiveChunk, schema::ArchiveChunk,
  STRUCT(wish, Wish)
  VALUE(known, Known)
  VALUE(complete, Complete)
  LIST(pieces, Pieces, archive_pieces_count))

RECORD(r::ReadState, schema::ReadState,
  VALUE(context, Number)
  VALUE(index, Index))

RECORD(r::LogPosition, schema::PeerFrame,
  VALUE(index, Held)
  VALUE(term, HeldTerm))

RECORD(PeerHeader, schema::PeerFrame,
  VALUE(federation, Federation)
  GROUP(instance, Instance)
  VALUE(boot, Boot)
  STRICT_ENUM(mode, Mode)
  VALUE(version, Version)
  VALUE(level, Level)
  VALUE(site, Site)
  VALUE(run, Run)
  FLAT(held)
  VALUE(generation, Generation)
  VALUE(transport, Transport))

// Most frames have one of these lists, and reading an absent one costs more than testing for it.
RECORD(PeerFrame, schema::PeerFrame,
  FLAT(header)
  IF_PRESENT(Raft, OMIT_EMPTY(LIST_OF(raft, Raft, messages_per_frame,
                                      write(list[i], x.raft[i]), read_raft(list[i], x.raft))))
  IF_PRESENT(Proposals, OMIT_EMPTY(DATA_LIST(proposals, Proposals, messages_per_frame,
                                             limits::large_entry_bytes, Proposal)))
  IF_PRESENT(ProposalChecksums,
             OMIT_EMPTY(VALUES(proposal_checksums, ProposalChecksums, x.proposals.size())))
  OPTIONAL(flow, Flow)
  OPTIONAL(piece, Piece)
  OPTIONAL(relayed, Relayed)
  IF_PRESENT(Renewals, OMIT_EMPTY(LIST(renewals, Renewals, messages_per_frame)))
  IF_PRESENT(RenewalAcks, OMIT_EMPTY(LIST(renewal_acks, RenewalAcks, messages_per_frame)))
  OPTIONAL(status, Status)
  OPTIONAL(archive_wish, ArchiveWish)
  OPTIONAL(archive_chunk, ArchiveChunk)
  IF_PRESENT(Reads, OMIT_EMPTY(VALUES(reads, Reads, messages_per_frame)))
  IF_PRESENT(ReadStates, OMIT_EMPTY(LIST(read_states, ReadStates, messages_per_frame))))
// clang-format on

static void read_frame(schema::PeerFrame::Reader root, PeerFrame& frame) { read(root, frame); }

std::uint64_t federation_hash(std::string_view federation) {
  return XXH3_64bits(federation.data(), federation.size());
}

std::string encode_peer(const PeerFrame& frame) {
  return encode<schema::PeerFrame>([&frame](auto root) { write(root, frame); });
}

Result<PeerFrame> decode_peer(std::string_view frame) {
  return decode<schema::PeerFrame, PeerFrame>(frame, peer_frame, read_frame);
}

Result<PeerFrame> decode_transfer(std::string_view frame) {
  constexpr FrameLimits transfer{transport::transfer_bytes_max, limits::peer_nesting};
  return decode<schema::PeerFrame, PeerFrame>(frame, transfer, read_frame);
}

std::size_t peer_bytes(const r::Message& message) {
  constexpr std::size_t message_bytes = 80;  // its place in the list
  constexpr std::size_t entry_bytes = 40;    // likewise, and rounding
  std::size_t bytes = message_bytes;
  if (const auto* append = std::get_if<r::Append>(&message.body)) {
    bytes += 8;
    for (const LogEntry& entry : append->entries) bytes += entry_bytes + entry.payload.size();
  }
  if (const auto* chunk = std::get_if<r::SnapshotChunk>(&message.body)) {
    bytes += 8 + chunk->bytes.size();
  }
  return bytes;
}

std::size_t peer_bytes(const ArchiveChunk& chunk) {
  constexpr std::size_t piece_bytes = 48;  // its place in the list, and rounding
  std::size_t bytes = 64 + peer_archive_wish_bytes;
  for (const ArchivePiece& piece : chunk.pieces) bytes += piece_bytes + piece.bytes.size();
  return bytes;
}

std::size_t peer_bytes(const PeerFrame& frame) {
  constexpr std::size_t envelope_bytes = 48;  // of a piece or a relayed frame, and rounding
  std::size_t bytes = peer_fixed_bytes;
  for (const r::Message& message : frame.raft) bytes += peer_bytes(message);
  for (const std::string& proposal : frame.proposals) bytes += peer_bytes(proposal);
  bytes += peer_renewal_bytes * (frame.renewals.size() + frame.renewal_acks.size());
  bytes += peer_read_bytes * (frame.reads.size() + frame.read_states.size());
  if (frame.status) bytes += peer_status_bytes;
  if (frame.archive_wish) bytes += peer_archive_wish_bytes;
  if (frame.archive_chunk) bytes += peer_bytes(*frame.archive_chunk);
  if (frame.piece) bytes += envelope_bytes + frame.piece->bytes.size();
  if (frame.relayed) bytes += envelope_bytes + frame.relayed->frame.size();
  return bytes;
}

}  // namespace vigie::codec
