// Every time in the schema's commands is bounded in a client's frame, and none in a log entry.
#include <capnp/dynamic.h>
#include <capnp/message.h>
#include <capnp/serialize.h>
#include <gtest/gtest.h>

#include <cstring>
#include <functional>

#include "messages/codec/client_codec.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/schema/vigie.capnp.h"
#include "tests/messages/codec/samples.hpp"

namespace vigie::codec {
namespace {

using Dynamic = capnp::DynamicValue;
using OnField = std::function<void(const std::string& name)>;

/// Sets each Int64 in turn to `value`, calls `check`, and restores it.
void vary_times(capnp::DynamicStruct::Builder record, std::int64_t value, const OnField& check) {
  for (const auto field : record.getSchema().getFields()) {
    if (!record.has(field)) continue;
    const auto vary = [&](auto& parent, auto place, capnp::Type type, Dynamic::Builder member) {
      if (type.isStruct()) vary_times(member.as<capnp::DynamicStruct>(), value, check);
      if (!type.isInt64()) return;
      const auto before = member.as<std::int64_t>();
      parent.set(place, value);
      check(field.getProto().getName());
      parent.set(place, before);
    };
    vary(record, field, field.getType(), record.get(field));
    if (!field.getType().isList()) continue;
    auto list = record.get(field).as<capnp::DynamicList>();
    for (unsigned i = 0; i < list.size(); ++i)
      vary(list, i, list.getSchema().getElementType(), list[i]);
  }
}

ClientRequest decoded_request(capnp::MessageBuilder& message) {
  const auto words = capnp::messageToFlatArray(message);
  const auto chars = words.asChars();
  return std::get<ClientRequest>(decode_client({chars.begin(), chars.size()}).value().at(0));
}

TEST(BoundedTimes, AClientsCommandWithAnyAbsurdTimeIsRefusedByItsField) {
  int checked = 0;
  for (const Command& command : samples::commands()) {
    const std::string frame = encode_client({samples::client_request(command)});
    std::vector<capnp::word> words(frame.size() / sizeof(capnp::word));
    std::memcpy(static_cast<void*>(words.data()), frame.data(), frame.size());
    capnp::MallocMessageBuilder message;
    capnp::initMessageBuilderFromFlatArrayCopy(kj::arrayPtr(words.data(), words.size()), message);
    for (const std::int64_t absurd : {INT64_MIN, INT64_MAX, (std::int64_t{1} << 55) + 1}) {
      vary_times(message.getRoot<schema::ClientFrame>(), absurd, [&](const std::string& field) {
        const ClientRequest request = decoded_request(message);
        EXPECT_EQ(request.refused, Errc::bad_value) << name_of(command) << ' ' << field;
        EXPECT_TRUE(request.refused_field.ends_with(field)) << request.refused_field;
        ++checked;
      });
    }
  }
  EXPECT_GT(checked, 150);
}

TEST(BoundedTimes, ALogEntryKeepsWhatAnEarlierReleaseAccepted) {
  ApplyDirectory apply{samples::directory()};
  apply.directory.protocols.front().quiet = {INT64_MAX};
  const auto frame = decode_client(encode_client({samples::client_request(apply)}));
  EXPECT_EQ(std::get<ClientRequest>(frame.value().at(0)).refused, Errc::bad_value);
  const auto entry = decode_proposal(encode_proposal(samples::proposal(apply)));
  EXPECT_TRUE(entry.value().command == Command{apply});
}

}  // namespace
}  // namespace vigie::codec
