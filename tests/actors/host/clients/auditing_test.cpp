// What the lines of commands say, and what they never say.
#include "actors/host/clients/auditing.hpp"

#include <gtest/gtest.h>

#include <set>

#include "actors/host/clients/rights_audit.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "tests/actors/host/part_rig.hpp"
#include "tests/messages/codec/samples.hpp"

namespace vigie::actors::test {
namespace {

/// All texts but the post and the order number, which have fields of their own.
struct RecordedTexts final : AuditRecorder {
  void record(const Accessor&, const Access& access) override {
    text.append(access.what).append(" ").append(access.reason).append(access.outcome_text);
    text.append(access.detail) += '\n';
  }
  void flush() override {}
  LogIndex last_entry() const override { return {}; }
  std::optional<AuditHead> synced_head() const override { return std::nullopt; }
  Result<std::string> answer(const Accessor&, std::string_view) override { return text; }
  std::string text;
};

TEST(Auditing, NoTextOfAnyCommandIsRecordedButAnAuditorsReason) {
  PartRig rig;
  RecordedTexts trail;
  Shell shell{PartRig::settings_of(lyon), {}, room::Room{}, 1, rig.now, rig, rig.metrics, trail};
  Auditing auditing(shell, {});
  Answer quoting;
  quoting.text = "~";
  std::set<std::string_view> recorded, marked;
  for (const Command& command : vigie::samples::commands()) {
    std::string bytes = codec::encode_proposal(vigie::samples::proposal(command));
    for (char& byte : bytes) {  // the marker takes the place of each character in turn
      if (byte < '0') continue;
      const char was = std::exchange(byte, '~');
      auto proposal = codec::decode_proposal(bytes);
      byte = was;
      if (!proposal) continue;
      proposal->door = lyon;
      auto subject = auditing.before(LogIndex{1}, *proposal);
      if (!subject) continue;
      quoting.steps.resize(subject->steps.size());
      auditing.applied(*proposal, quoting, std::move(*subject));
      recorded.insert(name_of(command));
      if (std::exchange(trail.text, {}).find('~') != std::string::npos)
        marked.insert(name_of(command));
    }
  }
  EXPECT_GT(recorded.size(), 50U);
  EXPECT_EQ(marked, (std::set<std::string_view>{"forget", "set_objection"}));
}

TEST(Auditing, ADirectoryChangeSaysWhoGainedAndLostWhat) {
  Directory before;
  before.establishments.resize(1);
  before.establishments[0].id = {7};
  before.establishments[0].name = "ch-gap";
  before.people = {room::test::person({1}, "Anne", Role::support, {}, {7}),
                   room::test::person({2}, "Bruno", Role::observer),
                   room::test::person({3}, "Chloé", Role::requester, {}, {7})};
  before.keys = {{{11}, {}, {1}, {}}};
  Directory after = before;
  after.establishments[0].name = "renamed";
  after.people[0].roles.add(Role::auditor);
  after.people[0].establishment = {};
  after.people.erase(after.people.begin() + 1);
  after.keys[0].revoked = true;
  after.keys.push_back({{12}, {}, {1}, {}, true});
  after.rules.keep_closed = 1;
  RecordedTexts trail;
  record_rights(trail, {}, before, after);
  EXPECT_EQ(trail.text,
            "right_lost person=1 hospital=ch-gap (Anne)\n"
            "right_lost person=2 role=observer (Bruno)\n"
            "right_lost person=1 key=11 (Anne)\n"
            "right_gained person=1 role=auditor (Anne)\n"
            "right_gained person=1 key=12 concentrator=true (Anne)\n"
            "rule_changed keep_closed=1 was=0\n");
}

}  // namespace
}  // namespace vigie::actors::test
