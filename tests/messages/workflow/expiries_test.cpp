#include "messages/workflow/expiries.hpp"

#include <gtest/gtest.h>

#include "messages/workflow/extension.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::presentation {
namespace {

class ExpiryListTest : public testing::Test {
 protected:
  static UtcTime day(int number) { return UtcTime{} + 24_h * (20'000 + number); }

  Person& add_person(Role role) {
    Person& person = d.people.emplace_back();
    person.id = {static_cast<std::uint32_t>(d.people.size())};
    person.name = std::string(name_of(role)) + std::to_string(d.people.size());
    person.roles.add(role);
    if (role == Role::requester) person.establishment = {1};
    return person;
  }
  /// For the last person.
  Key& add_key(UtcTime until, bool is_account = true) {
    Key& key = d.keys.emplace_back();
    key.id = {static_cast<std::uint32_t>(d.keys.size())};
    key.key[0] = is_account;
    key.person = d.people.back().id;
    key.until = until;
    return key;
  }
  Agreement& add_agreement(const char* name, Set<Modality> modalities, UtcTime from,
                           UtcTime until) {
    if (d.establishments.empty()) d.establishments.emplace_back().id = {1};
    Agreement& one = d.agreements.emplace_back();
    one.name = one.requester.by = one.provider.by = name;
    one.modalities = modalities;
    one.from = from;
    one.until = until;
    return one;
  }
  std::vector<replies::Expiry> rows(int today, Millis ahead = {}) {
    d.build_index();
    return expiries({d, day(today), [](const Key& key) { return key.key[0] == 1; }}, ahead);
  }
  /// Each row's kind, with `!` if it alerts.
  std::string listed(int today) {
    std::string text;
    for (const auto& row : rows(today))
      text += std::string(name_of(row.kind)) + (row.alerts ? "!" : ";");
    return text;
  }

  const Set<Modality> ct = Set<Modality>::of(Modality::ct), mr = Set<Modality>::of(Modality::mr),
                      both = Set<Modality>::of(Modality::ct, Modality::mr);
  Directory d;
};

TEST_F(ExpiryListTest, AnAccountStaysListedUntilAnotherAccountReplacesItOrItIsRevoked) {
  add_person(Role::administrator);
  add_key(day(20));
  add_key({}, false);
  EXPECT_EQ(listed(5), "");
  EXPECT_EQ(listed(6), "account!");
  EXPECT_EQ(listed(900), "account;");
  add_key({}).from = day(21);
  EXPECT_EQ(listed(19), "account!");
  EXPECT_EQ(listed(21), "");
  d.keys[0].revoked = true;
  EXPECT_EQ(listed(19), "");
}

TEST_F(ExpiryListTest, AReaderAlertsOnlyWithAShiftAfterTheEndAndAFarShiftHidesNoGap) {
  add_person(Role::reader);
  add_key(day(5));
  add_person(Role::reader).privileges = {{.modalities = both, .until = day(6)}, {ct}};
  for (int at : {0, 5, 10, 90}) d.roster.push_back({PersonId{2}, {}, day(at), day(at + 1)});
  EXPECT_EQ(listed(0), "account;privilege!");
  EXPECT_EQ(rows(0)[1].detail, "MR");
  EXPECT_EQ(listed(7), "account;privilege!roster!");
  d.people[1].privileges.push_back({mr});
  EXPECT_EQ(listed(20), "account;roster;");
}

TEST_F(ExpiryListTest, AnAgreementIsReplacedOnlyAsAWholeAndIsNotExtendedOverItsSuccessor) {
  add_agreement("old", both, {}, day(10));
  add_agreement("ct", ct, day(10), {});
  ASSERT_EQ(listed(0), "agreement!");
  EXPECT_EQ(listed(17), "agreement;");
  EXPECT_FALSE(extend(d, {rows(0)[0].id}, day(100), day(0)));
  add_agreement("mr", mr, day(10), {});
  EXPECT_EQ(listed(0), "");
}

TEST_F(ExpiryListTest, FourHundredAccountsHideNoTokenAndOneExtensionGivesSixQuietWeeks) {
  for (int i = 0; i < 400; ++i) {
    add_person(i % 2 ? Role::requester : Role::regulator);
    add_key(day(i - 35));
  }
  add_person(Role::gateway);
  add_key(day(14), false);
  replies::Status status;
  status.expiries = rows(0);
  const auto shown = expiry_problems(status, day(0), Language::english);
  ASSERT_EQ(shown.size(), 19u);
  EXPECT_EQ(shown[5].what, "renew: the token of gateway401 (key 401) expires in 14 days");
  std::set<std::string> ids;
  for (const auto& row : rows(0, 24_h * expiry_review_days)) {
    if (row.until > day(0)) ids.insert(row.id);
  }
  d = *extend(d, ids, day(365), day(0));
  EXPECT_EQ(listed(42).find('!'), std::string::npos);
}

TEST_F(ExpiryListTest, AnExtensionNeverShortensAndItsUndoingIsFound) {
  add_person(Role::regulator).qualifications = {{Role::regulator, day(-9), day(10)}};
  add_agreement("ct", ct, {}, day(10));
  const std::set ids = {rows(0).at(0).id, rows(0).at(1).id};
  EXPECT_FALSE(extend(d, ids, day(9), day(0)));
  const auto next = extend(d, ids, day(99) + 12_h, day(0));
  ASSERT_TRUE(next);
  EXPECT_EQ(next->people[0].qualifications[0].until, day(99));
  EXPECT_EQ(earlier_ends(*next, d).size(), 2u);
  EXPECT_TRUE(earlier_ends(d, *next).empty());
}

}  // namespace
}  // namespace vigie::presentation
