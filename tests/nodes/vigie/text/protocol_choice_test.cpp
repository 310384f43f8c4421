#include "nodes/vigie/text/protocol_choice.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

Directory catalogue() {
  Directory directory;
  for (const char* code : {"AVC-TDM v3", "EP-TDM v1", "EP-TDM v2", "LIBRE"}) {
    directory.protocols.emplace_back().code = code;
  }
  return directory;
}

TEST(ProtocolNamed, IsFoundAsPeopleTypeIt) {
  const Directory directory = catalogue();
  for (const char* typed : {"AVC-TDM v3", "AVC-TDM", "avc-tdm", "avc-tdm V3"}) {
    const Protocol* found = protocol_named(directory, typed);
    ASSERT_TRUE(found) << typed;
    EXPECT_EQ(found->code, "AVC-TDM v3");
  }
  EXPECT_TRUE(protocol_named(directory, "libre"));
}

TEST(ProtocolNamed, IsNotGuessed) {
  const Directory directory = catalogue();
  EXPECT_FALSE(protocol_named(directory, "EP-TDM")) << "two versions";
  EXPECT_EQ(protocol_named(directory, "ep-tdm v2"), directory.protocol("EP-TDM v2"));
  EXPECT_FALSE(protocol_named(directory, "AVC"));
  EXPECT_FALSE(protocol_named(directory, ""));
}

}  // namespace
}  // namespace vigie::cli
