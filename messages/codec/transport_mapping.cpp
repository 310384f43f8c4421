#include "messages/codec/transport_mapping.hpp"

#include "messages/codec/fields.hpp"

namespace vigie::codec {
namespace {

void write_flow(const transport::Flow& from, schema::Flow::Builder to) {
  to.setSent(from.sent);
  to.setSeen(from.seen);
  to.setStamp(from.stamp);
  to.setEcho(from.echo);
  to.setHeldMs(from.held_ms);
  to.setRun(from.run);
  to.setWantsReply(from.wants_reply);
  to.setWantsPositions(from.wants_positions);
  if (from.positions.empty()) return;
  auto list = to.initPositions(count(from.positions));
  for (unsigned i = 0; i < list.size(); ++i) {
    list.set(i, std::uint64_t{from.positions[i].transfer} << 32 | from.positions[i].offset);
  }
}

void read_flow(schema::Flow::Reader from, transport::Flow& to) {
  to.sent = from.getSent();
  to.seen = from.getSeen();
  to.stamp = from.getStamp();
  to.echo = from.getEcho();
  to.held_ms = from.getHeldMs();
  to.run = from.getRun();
  to.wants_reply = from.getWantsReply();
  to.wants_positions = from.getWantsPositions();
  read_list(from.getPositions(), transport::lane_count, "positions", to.positions,
            [](std::uint64_t both, transport::Position& position) {
              position = {static_cast<std::uint32_t>(both >> 32), static_cast<std::uint32_t>(both)};
            });
}

void write_transfer_piece(const transport::Piece& from, schema::Piece::Builder to) {
  to.setLane(static_cast<std::uint8_t>(from.lane));
  to.setTransfer(from.at.transfer);
  to.setOffset(from.at.offset);
  to.setSize(from.size);
  to.setOldest(from.oldest);
  to.setBytes(data(from.bytes));
}

void read_transfer_piece(schema::Piece::Reader from, transport::Piece& to) {
  if (from.getLane() >= transport::lane_count) throw Refused{Errc::bad_value, "piece.lane"};
  if (from.getSize() > transport::transfer_bytes_max) throw Refused{Errc::too_large, "piece.size"};
  to.lane = static_cast<transport::Lane>(from.getLane());
  to.at = {from.getTransfer(), from.getOffset()};
  to.size = from.getSize();
  to.oldest = from.getOldest();
  to.bytes = take_data(from.getBytes(), transport::piece_bytes_max, "piece.bytes");
}

}  // namespace

void write_transport(const PeerFrame& from, schema::PeerFrame::Builder to) {
  if (from.flow) write_flow(*from.flow, to.initFlow());
  if (from.piece) write_transfer_piece(*from.piece, to.initPiece());
  if (!from.relayed) return;
  auto relayed = to.initRelayed();
  relayed.setOrigin(from.relayed->origin.value);
  relayed.setDestination(from.relayed->destination.value);
  relayed.setFrame(data(from.relayed->frame));
}

void read_transport(schema::PeerFrame::Reader from, PeerFrame& to) {
  if (from.hasFlow()) read_flow(from.getFlow(), to.flow.emplace());
  if (from.hasPiece()) read_transfer_piece(from.getPiece(), to.piece.emplace());
  if (!from.hasRelayed()) return;
  const auto relayed = from.getRelayed();
  to.relayed = {{relayed.getOrigin()},
                {relayed.getDestination()},
                take_data(relayed.getFrame(), limits::peer_frame_bytes, "relayed.frame")};
}

}  // namespace vigie::codec
