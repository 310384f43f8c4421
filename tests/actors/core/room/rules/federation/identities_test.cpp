// Ids are never reused, a person leaves in one step, and a signed report keeps its names.
#include "messages/types/node/identities.hpp"

#include <cstring>
#include <functional>
#include <optional>
#include <random>

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_printing.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

Answer administer(Night& night, Command command) {
  return night.actor(p_admin, Role::administrator, lyon).say(std::move(command));
}

/// As `vigie directory show`, an editor and `vigie directory apply` do.
Answer edit_directory_file(Night& night, const std::function<void(Directory&)>& edit) {
  Directory file = without_retired(night.room.directory());
  file.former.clear();
  ++file.version;
  edit(file);
  return administer(night, ApplyDirectory{file});
}

Answer omit_mia(Night& night) {
  return edit_directory_file(night, [](Directory& d) {
    std::erase_if(d.people, [](const Person& p) { return p.id == p_mia; });
    std::erase_if(d.keys, [](const Key& k) { return k.person == p_mia; });
    d.roster.clear();
  });
}

Answer list_mia_as(Night& night, const std::string& name, const std::string& rpps = "100041") {
  return edit_directory_file(night, [&](Directory& d) {
    std::erase_if(d.people, [](const Person& p) { return p.id == p_mia; });
    d.people.emplace_back(reader(p_mia, name, marseille, set_of(Modality::ct))).rpps = rpps;
  });
}

std::string newest_signer(const Night& night, ExamId exam) {
  const Report& report = night.exam(exam).reports.back();
  return identity_of(night.room.directory(), report.author, report.revision).name;
}

TEST(Identities, LeavingEndsKeysSessionsAndShiftsAndReleasesExams) {
  for (const bool is_omitted : {false, true}) {
    Directory founding = three_centres();
    founding.roster = {{p_mia, marseille, begin + 40_s - 1_h, begin + 40_s + 1_h}};
    Night night(founding);
    Actor& mia = night.read(p_mia);
    const ExamId held = night.being_read("A1", mia), reserved = night.ready("A2");
    ASSERT_EQ(night.head().say(Direct{reserved, p_mia, "asked"}).code, Errc::ok);
    night.read(p_lea).free();
    night.read(p_luc).free();
    ASSERT_EQ((is_omitted ? omit_mia(night) : administer(night, RetirePerson{p_mia})).code,
              Errc::ok);
    EXPECT_FALSE(mia.record().live);
    EXPECT_EQ(night.state(held), ExamState::offered);
    EXPECT_EQ(night.state(reserved), ExamState::offered);
    EXPECT_TRUE(night.room.directory().roster.empty());
    EXPECT_EQ(administer(night, ChangeKey{{7}, p_mia, {}, {}}).code, Errc::unknown_person);
    founding.version = night.room.directory().version + 1;
    ASSERT_EQ(administer(night, ApplyDirectory{founding}).code, Errc::ok);
    EXPECT_EQ(mia.attach(marseille, {9}).code, Errc::unknown_key) << "an old file revives no key";
    EXPECT_EQ(administer(night, RetirePerson{p_admin}).reason.why, Why::last_administrator);
  }
}

TEST(Identities, AnAdministratorWhoseKeyExpiresCanRevokeTheFounderFromLevel11) {
  Directory founding = three_centres();
  std::ranges::find(founding.people, p_support, &Person::id)->roles.add(Role::administrator);
  const auto second = std::ranges::find(founding.keys, key_of(p_support), &Key::id);
  second->until = UtcTime{} + 24_h * 365 * 100;
  ChangeKey revocation;
  revocation.key = std::ranges::find(founding.keys, key_of(p_admin), &Key::id)->key = {6};
  revocation.revoke = true;
  for (const Command& command : {Command{revocation}, Command{RetirePerson{p_admin}}}) {
    for (const Level level : {Level{10}, Level{11}}) {
      Night night(founding, level);
      // A founding directory keeps no dates.
      ASSERT_EQ(edit_directory_file(night, [&](Directory& d) { d.keys = founding.keys; }).code,
                Errc::ok);
      Actor& other = night.actor(p_support, Role::administrator, lyon);
      const auto expiry = [&] { return night.room.directory().key(second->id)->until; };
      EXPECT_EQ(administer(night, command).code, Errc::bad_value) << "not by the founder";
      ASSERT_EQ(other.say(RetirePerson{p_mia}).code, Errc::ok);
      EXPECT_EQ(expiry(), second->until);
      const bool is_allowed = level == Level{11};
      EXPECT_EQ(other.say(command).code, is_allowed ? Errc::ok : Errc::bad_value);
      EXPECT_EQ(night.room.directory().key(key_of(p_admin))->revoked, is_allowed);
      EXPECT_EQ(expiry(), is_allowed ? UtcTime{} : second->until);
    }
  }
}

TEST(Identities, AnIdNeverBecomesAnotherPersonsOrHospitals) {
  Night night;
  EXPECT_EQ(list_mia_as(night, "zoe", "7").reason.why, Why::id_reused);
  EXPECT_EQ(list_mia_as(night, "zoe").code, Errc::ok);
  EXPECT_EQ(list_mia_as(night, "zoe", "7").reason.why, Why::id_reused) << "nor in two steps";
  omit_mia(night);
  EXPECT_EQ(list_mia_as(night, "mia", "7").reason.why, Why::id_reused);
  const EstablishmentId id{unused_id(night.room.directory(), PartyKind::hospital)};
  const auto add = [&](const char* name) {
    return edit_directory_file(night, [&](Directory& d) {
      d.establishments.emplace_back(hospital(id, name, rhone, {lyon})).legal_entity = {101};
    });
  };
  ASSERT_EQ(add("nord").code, Errc::ok);
  edit_directory_file(night, [](Directory& d) { d.establishments.pop_back(); });
  EXPECT_GT(unused_id(night.room.directory(), PartyKind::hospital), id.value);
  EXPECT_EQ(add("sud").reason.why, Why::id_reused);
  EXPECT_EQ(add("nord").code, Errc::ok);
}

TEST(Identities, AnIdRemovedAtLevelNineIsReservedWhenTheLevelRises) {
  Night night(three_centres(), Level{9});
  night.read(p_mia);
  omit_mia(night);
  EXPECT_EQ(night.room.directory().person(p_mia), nullptr);
  EXPECT_TRUE(night.room.directory().former.empty());
  night.node(lyon, SetLevel{{10}});
  EXPECT_EQ(list_mia_as(night, "zoe", "7").reason.why, Why::id_reused);
}

TEST(Identities, AnIdThatOnlyTheArchiveKnowsIsNotReused) {
  Night night(three_centres(), Level{9});
  omit_mia(night);
  night.is_checked = false;
  Proposal proposal;
  proposal.key = key_of(p_requester);
  proposal.door = lyon;
  for (std::uint64_t i = 0; i < limits::sessions_count; ++i) {
    proposal.command = Attach{{10'000 + i}, {1}, {}, Role::requester, {}, ""};
    night.apply(proposal);
  }
  night.node(lyon, SetLevel{{10}});
  EXPECT_EQ(list_mia_as(night, "zoe", "7").code, Errc::bad_value);
  const PersonId id{unused_id(night.room.directory(), PartyKind::person)};
  const auto add = [&](Directory& d) {
    d.people.push_back(reader(id, "zoe", marseille, set_of(Modality::ct)));
  };
  EXPECT_EQ(edit_directory_file(night, add).code, Errc::ok);
}

TEST(Identities, AnOldFileCannotLeaveOnlyRevokedAndExpiredAdministratorKeys) {
  Directory live = Night().room.directory();
  live.keys.emplace_back(Key{{9998}, {7, 7}, p_admin, {}}).until = UtcTime{} + 24_h;
  Directory file = live;
  std::ranges::find(live.keys, p_admin, &Key::person)->revoked = true;
  live.keys.push_back({{9999}, {8, 8}, p_admin, {}});
  EXPECT_TRUE(keep_history(live, file, level_max, {}).error().what.starts_with("no administrator"));
}

TEST(Identities, TwoOldFilesCannotReviveARevokedKeyFromLevelTwelve) {
  for (const Level level : {Level{11}, Level{12}}) {
    Night night(three_centres(), level);
    const Key stolen{{9999}, {8, 8}, p_mia, {}};
    const auto apply_with = [&](std::optional<Key> key) {
      const Answer answer = edit_directory_file(night, [&](Directory& d) {
        std::erase_if(d.keys, [&](const Key& k) { return k.key == stolen.key; });
        if (key) d.keys.push_back(*key);
      });
      EXPECT_EQ(answer.code, Errc::ok);
    };
    Key revoked = stolen;
    revoked.revoked = true;
    apply_with(revoked);
    apply_with(std::nullopt);
    apply_with(stolen);
    EXPECT_EQ(night.room.directory().key_with(stolen.key)->revoked, level == Level{12});
  }
}

TEST(Identities, KeptRevocationsCannotExceedTheLimitOfKeys) {
  Directory live = Night().room.directory();
  Directory file = live;
  for (std::uint32_t id = 10'000; live.keys.size() < limits::keys_count; ++id) {
    const PublicKey key{static_cast<std::uint8_t>(id), static_cast<std::uint8_t>(id >> 8), 7, 7};
    live.keys.emplace_back(Key{{id}, key, p_mia, {}}).revoked = true;
  }
  file.keys.push_back({{9999}, {8, 8}, p_mia, {}});
  EXPECT_EQ(keep_history(live, file, level_max, {}).error().code, Errc::limit_reached);
}
TEST(Identities, ACentreCannotRejoinWithItsRevokedKey) {
  Night night;
  ChangeSite rejoin{SiteChange::rejoin, *night.room.directory().site(marseille)};
  const PublicKey stolen{8, 8}, next{9, 9};
  for (const PublicKey& key : {stolen, next}) {
    rejoin.site.node_key = key;
    ASSERT_EQ(administer(night, rejoin).code, Errc::ok);
  }
  rejoin.site.node_key = stolen;
  EXPECT_EQ(administer(night, rejoin).code, Errc::bad_value);
  EXPECT_TRUE(night.room.directory().key_with(stolen)->revoked);
}

TEST(Identities, InANearlyFullTableOnlyAnExpiredRevocationCanBeDeleted) {
  const UtcTime now = UtcTime{} + 48_h;
  Directory file = Night().room.directory();
  const auto key_numbered = [](std::uint32_t id) {
    Key key{{id}, {}, p_mia, {}};
    std::memcpy(key.key.data() + 8, &id, sizeof id);
    return key;
  };
  for (std::uint32_t id = 10'000; file.keys.size() < limits::keys_count * 9 / 10; ++id)
    file.keys.push_back(key_numbered(id));
  ASSERT_TRUE(file.normalise());
  Directory live = file;
  Key expired = key_numbered(50'000), current = key_numbered(50'001);
  expired.revoked = current.revoked = true;
  expired.until = now;
  current.until = now + 1_h;
  live.keys.insert(live.keys.end(), {expired, current});
  ASSERT_TRUE(keep_history(live, file, level_max, now));
  EXPECT_EQ(file.key(expired.id), nullptr);
  EXPECT_NE(file.key(current.id), nullptr);
}

TEST(Identities, AtTheLimitOfFormerNamesPeopleCanStillLeave) {
  Directory live = Night().room.directory();
  live.former.resize(limits::former_identities_bytes / 64, {PartyKind::person, 999});
  Directory renamed = live, omitted = live;
  renamed.people[0].name = "zoe";
  EXPECT_EQ(keep_history(live, renamed, level_max, {}).error().code, Errc::limit_reached);
  std::erase_if(omitted.people, [](const Person& p) { return p.id == p_mia; });
  EXPECT_TRUE(keep_history(live, omitted, level_max, {}));
}

TEST(Identities, AReportFromACutOffCentreKeepsTheNameThatTheCentreKnew) {
  TwoRooms rooms;
  Night& shared = rooms.shared;
  list_mia_as(shared, "before the cut");
  const ExamId held = shared.being_read("A1", shared.read(p_mia));
  const FileReport stored{p_mia, shared.at, Sign{held, {}, {8}, "normal"},
                          shared.room.directory().revision()};
  rooms.open();
  list_mia_as(shared, "during the cut");
  administer(shared, RetirePerson{p_mia});
  const ExamId imported = rooms.hand_over(rooms.order_and_read(shared.request("A2"), 7));
  shared.node(marseille, stored);
  EXPECT_EQ(newest_signer(shared, imported), "before the cut");
  EXPECT_EQ(newest_signer(shared, held), "before the cut");
}

/// The PDF's content, the ORU with its CDA, and their time zone, from the stored bytes.
std::string signed_documents(const Night& night, ExamId exam, std::size_t position) {
  Directory directory;
  DeliveryJob job;
  EXPECT_TRUE(from_canonical(canonical_bytes(night.room.directory()), directory));
  EXPECT_TRUE(from_canonical(canonical_bytes(night.exam(exam)), job.record));
  job.record.request.sealed.clear();
  const Report& report = job.record.reports[position];
  job.version = report.version;
  job.exam_number = exam_number(directory, exam);
  set_identities(job, directory, report.author, report.revision);
  hl7::Feed feed;
  feed.cda = true;
  if (const Establishment* today = directory.establishment(timone)) {
    feed.establishments = {{timone, {}, {today->finess}, {today->name}}};
  }
  const auto printed =
      delivery::printed_report(job, directory, {}, delivery::PrintedAs::signed_version);
  return delivery::encode_printed(*printed) + delivery::report_message(job, feed)->bytes +
         job.hospital.zone;
}

void change_some_identity(Night& night, std::mt19937& random) {
  const std::string text = std::to_string(100 + random() % 900);
  const auto choice = random() % 16;
  if (choice == 0) return void(omit_mia(night));
  if (choice == 1) return void(list_mia_as(night, "mia", text));
  if (choice <= 4) return void(list_mia_as(night, text));
  edit_directory_file(night, [&](Directory& d) {
    Establishment& e = d.establishments[2];
    Site& s = d.sites[2];
    const std::array texts = {
        &e.name, &e.display_name, &e.finess, &e.address, &e.phone,
        &s.name, &s.display_name, &s.phone,  &s.code,    &d.calendars[0].zone};
    if (choice < 15) return void(*texts.at(choice - 5) = text);
    std::erase(d.agreements[1].establishments, timone);
    std::erase_if(d.establishments, [](const Establishment& one) { return one.id == timone; });
  });
}

TEST(Identities, NoSequenceOfDirectoryChangesAltersASignedReport) {
  for (unsigned seed = 0; seed < 12; ++seed) {
    std::mt19937 random(seed);
    Night night(with_calendar(), Level{9});
    Actor& mia = night.read(p_mia);
    const ExamId exam = night.being_read("A1", mia);
    mia.sign(exam, 1);
    std::vector<std::string> as_signed = {signed_documents(night, exam, 0)};
    night.node(lyon, SetLevel{{10}});
    for (std::uint64_t step = 2; step < 14; ++step) {
      change_some_identity(night, random);
      if (step % 3 == 0 &&
          mia.say(ReviseReport{exam, {step}, ReportKind::addendum, "plus"}).code == Errc::ok) {
        EXPECT_EQ(newest_signer(night, exam), night.room.directory().person(p_mia)->name);
        as_signed.push_back(signed_documents(night, exam, as_signed.size()));
      }
      for (std::size_t i = 0; i < as_signed.size(); ++i) {
        ASSERT_EQ(signed_documents(night, exam, i), as_signed[i]) << "seed " << seed;
      }
    }
  }
}

}  // namespace
}  // namespace vigie::room::test
