#include "nodes/pacs/match_preview.hpp"

#include <fmt/format.h>

#include <memory>
#include <optional>
#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/replies/directory.hpp"
#include "messages/replies/studies.hpp"
#include "nodes/client/directory_parts.hpp"
#include "nodes/hospital/feed_map.hpp"

namespace vigie::pacs {
namespace {

template <class Reply>
Result<Reply> query_room(client::Client& room, QueryKind kind, std::string argument) {
  const auto slot = std::make_shared<std::optional<QueryReply>>();
  room.query(kind, std::move(argument), [slot](const QueryReply& reply) { *slot = reply; });
  if (!room.poll_until([&] { return slot->has_value(); }, 10_s)) {
    return Error{Errc::unreachable, "no centre answers: " + room.trouble()};
  }
  const QueryReply& reply = **slot;
  if (reply.code == Errc::unauthorised)
    return bad_value("the key's person must have the role gateway, for this hospital");
  if (reply.code == Errc::bad_value) return bad_value("the node is too old to preview a match");
  if (reply.code != Errc::ok) return Error{reply.code, std::string(errc_info(reply.code).text)};
  if (auto parsed = replies::parse<Reply>(reply.json)) return std::move(*parsed);
  return Error{Errc::malformed, "the node's reply is not understood"};
}

Result<Directory> fetch_directory(client::Client& room) {
  client::DirectoryParts parts;
  while (!parts.is_whole()) {
    const auto part =
        query_room<replies::DirectoryPart>(room, QueryKind::directory, parts.argument());
    if (!part) return part.error();
    const auto taken =
        parts.take({part->version, part->bytes, part->offset.value_or(0), part->part.value_or("")});
    if (!taken) return taken.error();
  }
  return codec::decode_directory(parts.bytes());
}

std::string match_text(const replies::StudyMatch& match) {
  using enum replies::StudyStatus;
  if (!match.linked.empty())
    return fmt::format("linked to exam {}.", fmt::join(match.linked, " and "));
  if (match.status == closed) return "its exam " + match.exam + " is closed.";
  if (match.status == dismissed) return "not linked, because a regulator has dismissed it.";
  if (match.status == unrequested)
    return "no exam has its numbers or waits for its patient's images.";
  const char* why = match.status == doubt
                        ? "the patient's identity differs, or the study has two patients"
                    : match.misfit == "other_date" ? "its date does not fit the order"
                    : match.misfit == "other_modality"
                        ? "its modality is not the one ordered"
                        : "it may be that exam's, because it seems to have the same patient";
  return fmt::format("not linked to exam {}. The regulator decides: {}.", match.exam, why);
}

}  // namespace

Result<std::string> preview_match(client::Client& room, const std::string& hospital,
                                  const imaging::StudyNote& note) {
  const auto directory = fetch_directory(room);
  if (!directory) return directory.error();
  const Establishment* place = directory->establishment_named(hospital);
  if (!place)
    return Error{Errc::unknown_establishment, "the directory has no hospital " + hospital};
  const NoteStudy& study = note.command;
  const PatientKey key =
      hospital::patient_key(directory->federation, place->legal_entity, note.patient_number);
  const replies::StudyPreview preview{study.study,  study.accession,     study.sealed,
                                      study.second, {key.high, key.low}, study.modality,
                                      study.date,   study.images};
  const replies::Json argument{
      {"gateway", true}, {"establishment", hospital}, {"preview", to_json(preview)}};
  const auto match = query_room<replies::StudyMatch>(room, QueryKind::studies, argument.dump());
  if (!match) return match.error();
  if (place->images_from_pacs) return match_text(*match);
  return match_text(*match) + " The directory does not have images_from_pacs for " + hospital +
         " yet.";
}

}  // namespace vigie::pacs
