#include "nodes/board/json/schema_json.hpp"

#include <capnp/compat/json.h>
#include <capnp/message.h>
#include <capnp/serialize.h>

#include <cmath>
#include <cstring>
#include <functional>
#include <iterator>
#include <utility>

#include "messages/codec/client_codec.hpp"
#include "messages/replies/exam_list.hpp"
#include "messages/schema/vigie.capnp.h"
#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/person_label.hpp"
#include "messages/types/protocol/wire.hpp"
#include "messages/workflow/labels.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/schema_handlers.hpp"
#include "nodes/board/json/schema_parts.hpp"

namespace vigie::board {
namespace {

using namespace handlers;

/// "placerOrder" of "placer_order".
std::string camel(std::string_view name) {
  std::string out;
  bool is_next_large = false;
  for (const char c : name) {
    if (c == '_') {
      is_next_large = !out.empty();
      continue;
    }
    const bool is_small = c >= 'a' && c <= 'z';
    out += is_next_large && is_small ? static_cast<char>(c - ('a' - 'A')) : c;
    is_next_large = false;
  }
  return out;
}

/// With every key of objects in it changed.
Json renamed(const Json& json, std::string (*name)(std::string_view)) {
  if (json.is_array()) {
    Json out = Json::array();
    for (const Json& item : json) out.push_back(renamed(item, name));
    return out;
  }
  if (!json.is_object()) return json;
  Json out = Json::object();
  out.get_ref<Json::object_t&>().reserve(json.size());  // growing would copy the values
  for (const auto& [key, value] : json.items()) out[name(key)] = renamed(value, name);
  return out;
}

/// What was wrong, in words: kj says "expected CONDITION; NAME = VALUE; VALUE", and people want the
/// values.
std::string text_of(const kj::Exception& exception) {
  std::string_view rest = view(exception.getDescription());
  std::string out;
  while (!rest.empty()) {
    const auto end = std::min(rest.find("; "), rest.size());
    std::string_view part = rest.substr(0, end);
    rest = rest.substr(std::min(end + 2, rest.size()));
    if (part.starts_with("expected ")) continue;
    const auto equals = part.find(" = ");
    const bool is_named = equals != std::string_view::npos && part.find(' ') == equals;
    if (is_named) part = part.substr(equals + 3);
    out += (out.empty() ? "" : ": ") + std::string(part);
  }
  return out;
}

kj::Array<capnp::word> words_in(const std::string& frame) {
  auto words = kj::heapArray<capnp::word>(frame.size() / sizeof(capnp::word));
  std::memcpy(words.begin(), frame.data(), words.size() * sizeof(capnp::word));
  return words;
}

/// A field that is left out is its first enumerator: of an urgency the vital one, of a reader's
/// mode that they leave. Whoever means it says so.
void require_explicit_fields(capnp::StructSchema schema, const Json& fields) {
  for (const auto field : schema.getFields()) {
    const capnp::Type type = field.getType();
    const std::string name(view(field.getProto().getName()));
    const auto at = fields.find(name);
    const bool is_meant = type.isEnum() && (type.asEnum() == capnp::Schema::from<s::Urgency>() ||
                                            type.asEnum() == capnp::Schema::from<s::ReaderMode>());
    KJ_REQUIRE(!is_meant || at != fields.end(), "missing field", name.c_str());
    if (at == fields.end()) continue;
    KJ_REQUIRE(!at->is_number() || std::abs(at->get<double>()) <= 9007199254740992.0,
               "a number this large must be sent as a string", name.c_str());
    if (type.isStruct() && at->is_object()) require_explicit_fields(type.asStruct(), *at);
    if (!type.isList() || !type.asList().getElementType().isStruct() || !at->is_array()) continue;
    for (const Json& item : *at) {
      if (item.is_object())
        require_explicit_fields(type.asList().getElementType().asStruct(), item);
    }
  }
}

/// Without what says nothing, and with what was sealed opened.
void tidy(Json& json) {
  if (json.is_array()) {
    for (Json& item : json) tidy(item);
  }
  if (!json.is_object()) return;
  for (auto at = json.begin(); at != json.end();) {
    if (at.key() == "sealed" && at->is_string()) {
      *at = payload_json(at->get_ref<const std::string&>());
      ++at;
      continue;
    }
    tidy(*at);
    if (at.key() == "flags")
      *at = replies::flag_names(static_cast<ExamFlag>(at->get<std::uint32_t>()));
    const bool is_number = at.key() == "session" || at.key() == "origin" || at.key() == "index";
    const bool ignorable_bytes = at->is_null() || *at == "" || (is_number && *at == "0") ||
                                 (at.key() == "epoch" && at->empty());
    at = ignorable_bytes ? json.erase(at) : std::next(at);
  }
}

}  // namespace

std::string with_underscores(std::string_view name) {
  std::string out;
  for (const char c : name) {
    const bool is_large = c >= 'A' && c <= 'Z';
    if (is_large && !out.empty()) out += '_';
    out += is_large ? static_cast<char>(c + ('a' - 'A')) : c;
  }
  return out;
}

struct SchemaJson::Codec {
  Codec() {
    json.setRejectUnknownFields(true);
    json.setMaxNestingDepth(16);
    SchemaParts parts;
    parts.add(capnp::Schema::from<s::Command>());
    parts.add(capnp::Schema::from<s::Event>());
    parts.add(capnp::Schema::from<s::ReaderState>());
    for (const auto& [id, kind] : parts.enums) {
      enums.push_back(std::make_unique<EnumHandler>(kind));
      json.addTypeHandler(kind, *enums.back());
    }
    json.addTypeHandler(exam_ref);
    json.addTypeHandler(acked_exam);
    for (const auto& [id, one] : parts.structs) {
      for (const auto field : one.getFields()) handle(field);
    }
  }

  void handle(capnp::StructSchema::Field field) {
    const capnp::Type type = field.getType();
    const bool is_list = type.isList();
    switch (meaning_of(field)) {
      case s::Meaning::EXAM:
        if (is_list) return json.addFieldHandler(field, exams);
        return json.addFieldHandler(field, exam);
      case s::Meaning::MOMENT:
        return json.addFieldHandler(field, timestamp);
      case s::Meaning::WORDS:
        if (is_list) return json.addFieldHandler(field, texts);
        return json.addFieldHandler(field, text);
      case s::Meaning::PERSON:
        return json.addFieldHandler(field, person);
      case s::Meaning::SITE:
        return json.addFieldHandler(field, site);
      case s::Meaning::ESTABLISHMENT:
        return json.addFieldHandler(field, establishment);
      case s::Meaning::FILE:
        return json.addFieldHandler(field, sealed);
      default:
        if (type.isData()) json.addFieldHandler(field, bare);
    }
  }

  /// By the name that is in the directory, or by number.
  template <class T, class All>
  T number_of(const std::string& name, const All& all, const char* what) const {
    T found{};
    for (const auto& one : all) {
      if (one.name != name) continue;
      if constexpr (requires { one.is_retired(); }) {
        if (one.is_retired()) continue;
      }
      want(found == 0, "several people have this name, so give the id", name);
      found = static_cast<T>(one.id.value);
    }
    return found ? found : number_in<T>(name, what);
  }

  std::shared_ptr<const Directory> known = std::make_shared<Directory>();
  Named<std::uint64_t> exam{
      [this](std::uint64_t id) { return id ? exam_number(*known, ExamId{id}) : std::string(); },
      [this](const std::string& typed) -> std::uint64_t {
        if (typed.empty()) return 0;
        const auto id = typed_exam_number(*known, typed);
        want(static_cast<bool>(id), "not an exam number", typed);
        return id->value;
      }};
  NamedList exams{exam};
  ExamRefHandler<s::ExamRef> exam_ref{exam};
  ExamRefHandler<s::AckCritical::Exam> acked_exam{exam};
  Named<std::int64_t> timestamp{[](std::int64_t at) { return support::iso_utc(UtcTime{at}); },
                                [](const std::string& typed) -> std::int64_t {
                                  const auto at = support::parse_timestamp(typed);
                                  want(at.has_value(),
                                       "not a timestamp such as 2026-11-23T18:00:00Z", typed);
                                  return at->value;
                                }};
  Named<std::uint32_t> person{
      [this](std::uint32_t id) {
        const Person* one = known->person(PersonId{id});
        return one ? person_label(*known, *one) : id ? std::to_string(id) : std::string();
      },
      [this](const std::string& name) {
        for (const Person& one : known->people) {
          const bool is_meant = name.ends_with(')') && name == name_with_rpps(one);
          if (is_meant && !one.is_retired()) return one.id.value;
        }
        return number_of<std::uint32_t>(name, known->people, "unknown person");
      }};
  Named<std::uint16_t> site{[this](std::uint16_t id) {
                              const Site* one = known->site(SiteId{id});
                              return one ? one->name : id ? std::to_string(id) : std::string();
                            },
                            [this](const std::string& name) {
                              return number_of<std::uint16_t>(name, known->sites, "unknown centre");
                            }};
  Named<std::uint32_t> establishment{
      [this](std::uint32_t id) {
        const Establishment* one = known->establishment(EstablishmentId{id});
        return one ? one->name : id ? std::to_string(id) : std::string();
      },
      [this](const std::string& name) {
        return number_of<std::uint32_t>(name, known->establishments, "unknown hospital");
      }};
  TextHandler text;
  TextListHandler texts;
  PayloadHandler sealed;
  Bare bare;
  std::vector<std::unique_ptr<EnumHandler>> enums;
  JsonCodec json;
};

SchemaJson::SchemaJson() : codec_(std::make_unique<Codec>()) {}
SchemaJson::~SchemaJson() = default;

void SchemaJson::know(std::shared_ptr<const Directory> directory) {
  codec_->known = directory ? std::move(directory) : std::make_shared<Directory>();
}

const Directory& SchemaJson::known_directory() const { return *codec_->known; }

Result<Command> SchemaJson::command(std::string_view name, const Json& fields) const {
  const std::string member = camel(name);
  const auto schema = capnp::Schema::from<s::Command>();
  bool is_struct = false, is_known = false;
  capnp::StructSchema wanted;
  for (const auto field : schema.getUnionFields()) {
    if (view(field.getProto().getName()) != member || member == "none") continue;
    is_known = true;
    if (field.getType().isStruct()) wanted = field.getType().asStruct();
    is_struct =
        field.getType().isStruct() &&
        field.getType().asStruct() != capnp::StructSchema(capnp::Schema::from<s::ExamRef>());
  }
  if (!is_known) return Error{Errc::unknown_command, std::string(name)};
  if (!fields.is_object()) return bad_value("the body must be an object with the command's fields");
  try {
    capnp::MallocMessageBuilder message;
    auto request = message.initRoot<s::ClientFrame>().initMessages(1)[0].getBody().initRequest();
    request.setSession(1);
    request.setIncarnation(1);
    request.setRequest(1);
    const Json body = renamed(fields, camel);
    if (is_struct) require_explicit_fields(wanted, body);
    Json content = is_struct ? body : body.value("exam", Json());  // it is about nothing else
    const std::string text = Json{{member, std::move(content)}}.dump();
    codec_->json.decode(kj::arrayPtr(text.data(), text.size()), request.initCommand());
    const auto words = capnp::messageToFlatArray(message);
    const auto chars = words.asChars();
    auto read = codec::decode_client({chars.begin(), chars.size()});
    if (!read) return read.error();
    auto& taken = std::get<ClientRequest>(read->front());
    if (taken.refused != Errc::ok) return unreadable(taken);
    return std::move(taken.command);
  } catch (const kj::Exception& exception) {
    return bad_value(text_of(exception));
  } catch (const Json::exception& exception) {
    return bad_value(exception.what());
  }
}

Json SchemaJson::events(const std::vector<Event>& events) const {
  Json out = Json::array();
  const auto words = words_in(codec::encode_node({Cover{1, {}, {}, events}}));
  capnp::ReaderOptions options;
  options.traversalLimitInWords = 64 * 1024 * 1024;
  capnp::FlatArrayMessageReader message(words, options);
  const auto cover = message.getRoot<s::NodeFrame>().getMessages()[0].getBody().getCover();
  for (const auto event : cover.getEvents()) {
    const kj::String text = codec_->json.encode(event);
    out.push_back(renamed(Json::parse(text.begin(), text.end()), with_underscores));
    tidy(out.back());
    out.back()["said"] =
        presentation::label(presentation::Group::event, name_of(events[out.size() - 1].kind));
  }
  return out;
}

Json SchemaJson::reader(const ReaderState& state) const {
  const auto words = words_in(codec::encode_node({Cover{1, {}, {}, {}, state}}));
  capnp::FlatArrayMessageReader message(words);
  const auto cover = message.getRoot<s::NodeFrame>().getMessages()[0].getBody().getCover();
  const kj::String text = codec_->json.encode(cover.getReader());
  Json out = renamed(Json::parse(text.begin(), text.end()), with_underscores);
  tidy(out);
  return out;
}

Json SchemaJson::directory(const Directory& directory) const {
  ApplyDirectory all{directory};
  all.directory.keys.clear();
  all.directory.calendars.clear();
  const auto words = words_in(codec::encode_client({ClientRequest{{1}, {1}, {1}, {}, all}}));
  capnp::ReaderOptions options;
  options.traversalLimitInWords = 64 * 1024 * 1024;
  capnp::FlatArrayMessageReader message(words, options);
  const auto request = message.getRoot<s::ClientFrame>().getMessages()[0].getBody().getRequest();
  const kj::String text = codec_->json.encode(request.getCommand().getApplyDirectory());
  return renamed(Json::parse(text.begin(), text.end()), with_underscores);
}

}  // namespace vigie::board
