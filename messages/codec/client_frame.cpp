// Frames from clients.
#include "messages/codec/client_codec.hpp"
#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"

namespace vigie::codec {
namespace {

/// No hospital is to get a report that says nothing.
bool is_blank_report(const Command& command) {
  const auto is_blank = [](const std::string& text) {
    return text.find_first_not_of(" \t\r\n") == std::string::npos;
  };
  const auto* sign = std::get_if<Sign>(&command);
  const auto* preliminary = std::get_if<Preliminary>(&command);
  return (sign && is_blank(sign->text)) || (preliminary && is_blank(preliminary->text));
}

void read_request_command(schema::Command::Reader command, ClientRequest& to) {
  to.content_hash = content_hash(command);
  try {
    const BoundedTimes bounded_times;
    read(command, to.command);
    if (is_blank_report(to.command)) throw Refused{Errc::bad_value, "text"};
  } catch (const Refused& refused) {  // its number is used all the same, and what follows is taken
    to.command = UnknownCommand{static_cast<std::uint16_t>(command.which())};
    to.refused = refused.code;
    to.refused_field = refused.what;
  }
}

/// @throws Refused too_large: more than a directory made the frame long.
void need_one_directory(schema::ClientFrame::Reader frame) {
  const auto messages = frame.getMessages();
  if (messages.size() == 1) {
    const auto body = messages[0].getBody();
    const bool is_request = body.which() == schema::ClientMessage::Body::REQUEST;
    if (is_request && body.getRequest().getCommand().isApplyDirectory()) return;
  }
  throw Refused{Errc::too_large, "frame"};
}

}  // namespace

// clang-format off
RECORD(Hello, schema::Hello,
  NAME(federation, Federation)
  VALUE(version_min, VersionMin)
  VALUE(version_max, VersionMax)
  NAME(program, Program)
  VALUE(room, Room))

RECORD(ClientRequest, schema::ClientMessage::Body::Request,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(request, Request)
  VALUE(seen, Seen)
  CUSTOM(command, write(wire.initCommand(), x.command), read_request_command(wire.getCommand(), x))
  NOT_SENT(content_hash)
  NOT_SENT(refused)
  NOT_SENT(refused_field))

RECORD(Renew, schema::Renew,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(mark, Mark)
  VALUE(contact_timeout, ContactTimeoutMs))

RECORD(Subscribe, schema::Subscribe,
  VALUE(subscription, Subscription)
  ENUM(desk, Desk)
  VALUE(session, Session)
  VALUE(from, From)
  VALUE(person, Person))

RECORD(Query, schema::Query,
  VALUE(query, Query)
  ENUM(kind, Kind)
  CATCH_REFUSAL(x.refused = refused.code,
    TEXT(argument, Argument,
         has_object_argument(x.kind) ? limits::query_object_bytes : limits::name_bytes)
    OMIT_EMPTY(TEXT(reason, Reason, limits::query_reason_bytes)))
  NOT_SENT(refused)
  VALUE(seen, Seen)
  VALUE(linearizable, Linearizable)
  VALUE(person, Person)
  VALUE(is_download, IsDownload)
  ENUM(role, Role))

RECORD(UploadPart, schema::UploadPart,
  VALUE(upload, Upload)
  VALUE(size, Size)
  VALUE(offset, Offset)
  DATA(bytes, Bytes, limits::upload_part_bytes))

UNION(ClientMessage, schema::ClientMessage::Body,
  CASE(Hello, Hello)
  CASE(ClientRequest, Request)
  CASE(Renew, Renew)
  CASE(Subscribe, Subscribe)
  CASE(Query, Query)
  CASE(UploadPart, UploadPart))
// clang-format on

std::string encode_client(const std::vector<ClientMessage>& messages) {
  return encode<schema::ClientFrame>([&messages](auto root) {
    auto list = root.initMessages(count(messages));
    for (unsigned i = 0; i < list.size(); ++i) write(list[i].getBody(), messages[i]);
  });
}

Result<std::vector<ClientMessage>> decode_client(std::string_view frame) {
  using Messages = std::vector<ClientMessage>;
  const bool is_long = frame.size() > limits::client_frame_bytes;
  const FrameLimits bounds = is_long ? directory_frame : client_frame;
  auto got = decode<schema::ClientFrame, Messages>(frame, bounds, [=](auto root, Messages& out) {
    if (is_long) need_one_directory(root);
    const auto list = root.getMessages();
    bounded(list.size(), messages_per_frame, {"", "Messages"});
    for (const auto message : list) {
      if (read(message.getBody(), out.emplace_back())) continue;
      if (message.getBody().isNone()) throw Refused{Errc::malformed, "message: none"};
      throw Refused{Errc::unknown_command, "message: of a newer version"};
    }
    if (out.empty()) throw Refused{Errc::malformed, "messages: none"};
  });
  const bool is_no_frame = is_long && !got && got.error().code == Errc::malformed;
  return is_no_frame ? Error{Errc::too_large, "frame"} : std::move(got);
}

Result<ClientRequest> decode_uploaded(std::string_view frame) {
  constexpr FrameLimits bounds{limits::upload_bytes, limits::client_nesting};
  return decode<schema::ClientFrame, ClientRequest>(
      frame, bounds, [](schema::ClientFrame::Reader root, ClientRequest& out) {
        need_one_directory(root);
        read(root.getMessages()[0].getBody().getRequest(), out);
      });
}

}  // namespace vigie::codec
