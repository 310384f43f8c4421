// The codec must write and judge frames as the previous release did: content hashes and the replay
// of stored log entries depend on it. recorded_frames.txt has one line for each sample, with
// checksums of its frames, of the outcomes of seeded mutations, and of those at each field's
// limits.
//
// A new field or enumerator changes the lines of the samples that contain it. Replace those
// with the lines that the test prints. Any other difference is a bug.
#include <capnp/dynamic.h>
#include <capnp/message.h>
#include <capnp/serialize.h>
#include <fmt/core.h>
#include <gtest/gtest.h>

#include <fstream>
#include <functional>
#include <iterator>
#include <random>

#include "messages/codec/client_codec.hpp"
#include "messages/schema/vigie.capnp.h"
#include "tests/messages/codec/samples.hpp"

namespace vigie::codec {
namespace {

constexpr int mutations_per_sample = 500;
/// Replaces the default level_max, so that a new level changes no line.
constexpr Level recorded_level{9};

/// FNV-1a.
struct Checksum {
  std::uint32_t value = 0x811c9dc5;
  void add(const std::string& bytes) {
    for (const char byte : bytes) value = (value ^ static_cast<std::uint8_t>(byte)) * 0x01000193;
  }
};

/// The refusal, or the decoded value encoded again.
template <class T>
std::string outcome(const Result<T>& decoded, std::string (*encode)(const T&)) {
  if (decoded) return encode(*decoded);
  const Error& error = decoded.error();
  const bool is_library_text = error.code == Errc::malformed;
  return fmt::format("{} {}", errc_name(error.code), is_library_text ? "" : error.what);
}

std::string encode_with_refusals(const std::vector<ClientMessage>& messages) {
  std::string text;
  for (const ClientMessage& message : messages) {
    if (const auto* query = std::get_if<Query>(&message)) text += errc_name(query->refused);
    if (const auto* request = std::get_if<ClientRequest>(&message)) {
      text += fmt::format("{} {} {}", errc_name(request->refused), request->refused_field,
                          request->content_hash);
    }
  }
  return text + encode_client(messages);
}

/// Decodes the message under test as it is now. @return false: something in it is too large.
using Probe = std::function<bool()>;

void probe_sizes(capnp::DynamicStruct::Builder record, capnp::StructSchema::Field field,
                 const Probe& probe) {
  auto original = record.disown(field);
  probe();
  for (const unsigned limit : {4, 8, 16, 64, 128, 200, 256, 512, 1000, 1024, 2000, 2048, 4096, 8192,
                               16 << 10, 32 << 10, 224 << 10, 256 << 10, 512 << 10}) {
    if (field.getType().isList() && limit > 8192) break;
    record.init(field, limit + 1);
    if (!probe()) break;
  }
  record.adopt(field, kj::mv(original));
}

void probe_enumerators(capnp::DynamicStruct::Builder record, capnp::StructSchema::Field field,
                       const Probe& probe) {
  const auto original = record.get(field).as<capnp::DynamicEnum>();
  for (std::uint16_t number = 0; number <= original.getSchema().getEnumerants().size(); ++number) {
    record.set(field, capnp::DynamicEnum(original.getSchema(), number));
    probe();
  }
  record.set(field, original);
}

void probe_fields(capnp::DynamicStruct::Builder record, const Probe& probe) {
  for (const auto field : record.getSchema().getFields()) {
    const auto type = field.getType();
    const bool is_in_union =
        field.getProto().getDiscriminantValue() != capnp::schema::Field::NO_DISCRIMINANT;
    if (is_in_union && !record.has(field)) continue;
    if (type.isEnum()) probe_enumerators(record, field, probe);
    if (type.isText() || type.isData() || type.isList()) probe_sizes(record, field, probe);
    if (type.isStruct()) probe_fields(record.get(field).as<capnp::DynamicStruct>(), probe);
    if (!type.isList() || !type.asList().getElementType().isStruct()) continue;
    auto items = record.get(field).as<capnp::DynamicList>();
    for (unsigned i = 0; i < items.size(); ++i) {
      probe_fields(items[i].as<capnp::DynamicStruct>(), probe);
    }
  }
}

using Judge = std::string (*)(const std::string& frame);

Checksum at_limits(capnp::StructSchema schema, const std::string& frame, Judge judge) {
  kj::ArrayInputStream stream(kj::arrayPtr(frame.data(), frame.size()).asBytes());
  capnp::MallocMessageBuilder message;
  capnp::readMessageCopy(stream, message);
  auto root = message.getRoot<capnp::DynamicStruct>(schema);
  Checksum checksum;
  probe_fields(root, [&] {
    capnp::MallocMessageBuilder compact;
    compact.setRoot(root.asReader());
    const auto words = capnp::messageToFlatArray(compact);
    const std::string result = judge({words.asChars().begin(), words.asChars().size()});
    checksum.add(result);
    return !result.starts_with("too_large");
  });
  return checksum;
}

/// @param others Further frames of the same type, which are only compared.
void expect_as_recorded(std::string_view name, capnp::StructSchema schema, const std::string& frame,
                        const std::string& others, Judge judge) {
  Checksum frames, mutations;
  frames.add(frame + others);
  std::mt19937_64 random(20'261'228);
  for (int i = 0; i < mutations_per_sample; ++i)
    mutations.add(judge(samples::mutated(frame, random)));
  const std::string line = fmt::format("\n{:08x} {:08x} {:08x} {}\n", frames.value, mutations.value,
                                       at_limits(schema, frame, judge).value, name);
  std::ifstream file("tests/messages/codec/recorded_frames.txt");
  const std::string recorded(std::istreambuf_iterator<char>(file), {});
  EXPECT_NE(recorded.find(line), std::string::npos) << "not in recorded_frames.txt:" << line;
}

/// The same alternative with default values, which shows the fields that are omitted when empty.
template <class Variant>
Variant with_defaults(Variant sample) {
  std::visit([](auto& alternative) { alternative = {}; }, sample);
  return sample;
}

std::string judge_client_frame(const std::string& frame) {
  return outcome(decode_client(frame), encode_with_refusals);
}

TEST(RecordedFrames, CommandsAreUnchanged) {
  for (const Command& command : samples::commands()) {
    const std::string requests = encode_client(
        {samples::client_request(command), samples::client_request(with_defaults(command))});
    expect_as_recorded(
        name_of(command), capnp::Schema::from<schema::Proposal>(),
        encode_proposal(samples::proposal(command)), requests + judge_client_frame(requests),
        [](const std::string& frame) { return outcome(decode_proposal(frame), encode_proposal); });
  }
}

TEST(RecordedFrames, ClientMessagesAreUnchanged) {
  for (const ClientMessage& message : samples::client_messages()) {
    expect_as_recorded(fmt::format("client message {}", message.index()),
                       capnp::Schema::from<schema::ClientFrame>(), encode_client({message}),
                       encode_client({with_defaults(message)}), judge_client_frame);
  }
}

TEST(RecordedFrames, NodeMessagesAreUnchanged) {
  ASSERT_EQ(samples::node_messages().size(), std::variant_size_v<NodeMessage>);
  for (const NodeMessage& message : samples::node_messages()) {
    NodeMessage blank = with_defaults(message);
    if (auto* welcome = std::get_if<Welcome>(&blank)) welcome->node_level = recorded_level;
    expect_as_recorded(
        fmt::format("node message {}", message.index()), capnp::Schema::from<schema::NodeFrame>(),
        encode_node({message}), encode_node({blank}),
        [](const std::string& frame) { return outcome(decode_node(frame), encode_node); });
  }
}

TEST(RecordedFrames, PeerFramesAreUnchanged) {
  PeerFrame blank;
  blank.header.level = recorded_level;
  expect_as_recorded(
      "peer frame", capnp::Schema::from<schema::PeerFrame>(), encode_peer(samples::peer_frame()),
      encode_peer(blank),
      [](const std::string& frame) { return outcome(decode_peer(frame), encode_peer); });
}

}  // namespace
}  // namespace vigie::codec
