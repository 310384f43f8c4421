// Frames to clients.
#include "messages/codec/client_codec.hpp"
#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"

namespace vigie::codec {

// clang-format off
RECORD(CentreKeys, schema::CentreKeys,
  NAME(site, Site)
  LIST_OF(keys, Keys, limits::node_keys_count,
          list.set(i, data(x.keys[i])), x.keys.push_back(take_key(list[i], {prefix, "Keys"}))))

RECORD(Welcome, schema::Welcome,
  NAME(federation, Federation)
  VALUE(version, Version)
  VALUE(level, Level)
  VALUE(site, Site)
  NAME(site_name, SiteName)
  STRUCT(instance, Instance)
  VALUE(boot, Boot)
  STRICT_ENUM(mode, Mode)
  VALUE(applied, Applied)
  VALUE(key, Key)
  VALUE(person, Person)
  VALUE(concentrator, Concentrator)
  ENUM(key_role, KeyRole)
  VALUE(key_until, KeyUntil)
  VALUE(node_level, NodeLevel)
  VALUE(room, Room)
  OMIT_EMPTY(LIST(centres, Centres, limits::sites_count)))

GENERIC_RECORD(Reason,
  VALUE(why, Why)
  OMIT_EMPTY(TEXTS(about, About, 4, details_bytes)))

RECORD(Answer, schema::Answer,
  VALUE(code, Code)
  VALUE(request, Request)
  VALUE(index, Index)
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(next, Next)
  VALUE(duplicate, Duplicate)
  OMIT_EMPTY(TEXT(text, Text, details_bytes))
  OMIT_EMPTY(VALUES(exams, Exams, limits::orders_per_message))
  FLAT(reason)
  NOT_SENT(steps))

RECORD(ClientAnswer, schema::ClientAnswer,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  STRUCT(answer, Answer))

RECORD(Cover, schema::Cover,
  VALUE(subscription, Subscription)
  VALUE(from, From)
  VALUE(to, To)
  LIST(events, Events, events_per_message)
  OPTIONAL(reader, Reader))

RECORD(Gap, schema::Gap,
  VALUE(subscription, Subscription)
  VALUE(from, From)
  VALUE(to, To)
  LIST(view, View, events_per_message)
  ENUM(mode, Mode)
  VALUE(missed_offer, MissedOffer)
  OPTIONAL(reader, Reader))

RECORD(QueryReply, schema::QueryReply,
  VALUE(query, Query)
  VALUE(code, Code)
  VALUE(as_of, AsOf)
  VALUE(last, Last)
  DATA(json, Json, limits::client_frame_bytes)
  OPTIONAL(reader, Reader)
  FLAT(reason))

RECORD(Complaint, schema::Complaint,
  VALUE(code, Code)
  TEXT(what, What, details_bytes))

RECORD(LocalStatus, schema::LocalStatus,
  ENUM(state, State)
  VALUE(room, Room)
  VALUE(since, Since)
  VALUE(shared_as_of, SharedAsOf))

RECORD(CentreNews, schema::CentreNews,
  VALUE(has_leader, HasLeader)
  VALUE(since, Since)
  OMIT_IF(x.local == LocalStatus{}, STRUCT(local, Local)))

RECORD(UploadAck, schema::UploadAck,
  VALUE(upload, Upload)
  VALUE(code, Code)
  VALUE(received, Received))

UNION(NodeMessage, schema::NodeMessage::Body,
  CASE(Welcome, Welcome)
  CASE(ClientAnswer, Answer)
  CASE(RenewAck, RenewAck)
  CASE(Cover, Cover)
  CASE(Gap, Gap)
  CASE(QueryReply, Reply)
  CASE(Complaint, Complaint)
  CASE(CentreNews, News)
  CASE(UploadAck, UploadAck))
// clang-format on

std::string encode_node(const std::vector<NodeMessage>& messages) {
  return encode<schema::NodeFrame>([&messages](auto root) {
    auto list = root.initMessages(count(messages));
    for (unsigned i = 0; i < list.size(); ++i) write(list[i].getBody(), messages[i]);
  });
}

Result<std::vector<NodeMessage>> decode_node(std::string_view frame) {
  using Messages = std::vector<NodeMessage>;
  return decode<schema::NodeFrame, Messages>(frame, client_frame, [](auto root, Messages& out) {
    const auto list = root.getMessages();
    bounded(list.size(), messages_per_frame, {"", "Messages"});
    for (const auto message : list) {
      if (read(message.getBody(), out.emplace_back())) continue;
      if (message.getBody().isNone()) throw Refused{Errc::malformed, "message: none"};
      out.pop_back();  // of a newer version
    }
  });
}

}  // namespace vigie::codec
