#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <csignal>

#include "messages/hl7/payload/sealed.hpp"
#include "nodes/audit/masking.hpp"
#include "nodes/audit/record.hpp"
#include "tests/nodes/audit/trail_rig.hpp"

namespace vigie::audit::test {
namespace {

TEST(Trail, ALineIsInTheFileAfterAFlush) {
  Rig rig;
  rig.start();
  rig.read(7, anne, "avis");
  EXPECT_EQ(rig.files().at(0).name(), "000000000001-2026-11-23.log");
  EXPECT_EQ(parse_line(rig.lines().back())->hashed,
            "3|2026-11-23T12:00:00.000Z|read|exam|ok|104|17|reader|post 1|7|3|A1||avis||");
}

TEST(Trail, NoByteOfATextCanForgeAFieldOrALine) {
  Rig rig;
  rig.start();
  for (int byte = 0; byte < 256; ++byte) {
    Accessor who = anne;
    who.post = std::string("é%41") + static_cast<char>(byte);
    rig.read(7, who);
    const std::vector<std::string> lines = rig.lines();
    ASSERT_EQ(lines.size(), static_cast<std::size_t>(byte) + 3);
    const auto line = parse_line(lines.back());
    ASSERT_TRUE(line);
    EXPECT_EQ(line->exam, ExamId{7});
    if (byte < 0x80) {
      EXPECT_EQ(unescaped(line->post), who.post);
    }
  }
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, OnlyTheSameReadWithoutAPauseOfTenMinutesIsFolded) {
  Rig rig;
  rig.start();
  rig.read(7);
  rig.now = rig.now + 10_min - 1_s;
  rig.read(7);
  EXPECT_EQ(rig.count("|read|"), 1U);
  rig.read(8);
  rig.read(7, {PersonId{105}, anne.key, anne.role, anne.post});
  rig.read(7, anne, "avis");
  EXPECT_EQ(rig.count("|read|"), 4U);
  rig.now = rig.now + 10_min;
  rig.read(7);
  EXPECT_EQ(rig.count("|read|"), 5U);
  for (const Errc outcome : {Errc::reason_required, Errc::ok})
    rig.trail->record(anne, {.what = "why", .outcome = outcome});
  for (int i = 0; i < 2; ++i)
    rig.trail->record(anne, {.kind = AuditKind::command, .what = "claim"});
  rig.trail->flush();
  EXPECT_EQ(rig.count("|why|"), 2U);
  EXPECT_EQ(rig.count("|claim|"), 2U);
}

TEST(Masking, ThePatientsNamesAndNumbersLeaveAReason) {
  hl7::Sealed patient;
  patient.identity.birth_name = "D'ÉON-LŒUF";
  patient.identity.given = "Anaïs";
  patient.identity.ipp = "P42";
  const std::string sealed = hl7::seal(patient).value();
  const AuditedExam exam{ExamId{7}, {}, {}, sealed};
  const auto masked = [&](std::string_view reason, std::string_view terms = {}) {
    return masked_reason({.exams = {&exam, 1}, .reason = reason, .terms = terms});
  };
  EXPECT_EQ(masked("avis d'un confrère pour anais Eon, lœuf (p42)"),
            "avis d'un confrère pour *** ***, *** (***)");
  EXPECT_EQ(masked("née le 05/03/1971, lit 12, tel 06 12 34 56 78."),
            "née le ***, lit 12, tel ***.");
  EXPECT_EQ(masked("Mme Deon"), "Mme ***");
  EXPECT_EQ(masked("frère de Müller", "MULLER"), "frère de ***");
  EXPECT_EQ(masked_reason({.reason = "demande Dupont DPO-2026-014 19710305"}),
            "*** *** DPO-2026-014 ***");
}

std::vector<std::string> listed_lines(Rig& rig, const PageRequest& request,
                                      const Accessor& by = {}) {
  return parse_page(rig.trail->answer(by, to_json(request)).value()).value().lines;
}

TEST(Trail, ALineKeepsTheNamesThatItWasWrittenWith) {
  Rig rig;
  rig.start();
  Directory directory;
  directory.people.emplace_back().id = anne.person;
  directory.establishments.emplace_back().id = {3};
  const std::vector<std::string> names = {"Anne d'Été", "a;b|c%20 names=x", "Anne Hiver"};
  for (std::size_t i = 0; i < names.size(); ++i) {
    directory.people[0].name = directory.establishments[0].name = names[i];
    rig.trail->set_directory(directory);
    rig.read(i + 1);
  }
  const auto lines = listed_lines(rig, {.person = anne.person});
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto record = record_of(directory, "lyon", *parse_line(lines.at(i)));
    EXPECT_EQ(std::tie(record.name, record.hospital, record.detail),
              std::tuple(names[i], names[i], ""));
  }
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, AnEarlierReleasesCommandIsListedForItsHospitalWithoutItsClinicalReason) {
  Rig rig;
  rig.start();
  rig.trail->use_archive([](ExamId exam) { return EstablishmentId{exam.value == 7 ? 3U : 4U}; });
  const std::vector<AuditedExam> exams = {{{7}, {}, {}, "sealed"}, {{8}}};
  rig.trail->record(anne, {AuditKind::command, "refuse", exams, Errc::ok, "enceinte"});
  rig.read(9, anne, "avis");
  const Accessor confined{{}, {}, Role::auditor, {}, {3}};
  const auto lines = listed_lines(rig, {}, confined);
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_EQ(parse_line(lines[0])->reason, "");
  EXPECT_EQ(listed_lines(rig, {.with_reason = true}), std::vector{lines[1]});
  EXPECT_EQ(rig.trail->answer(confined, R"({"hospital":4})").error().code, Errc::unauthorised);
  EXPECT_EQ(rig.count("enceinte"), 2U);
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, ARestartContinuesTheChainAfterALastLineTornAnywhere) {
  for (std::uintmax_t torn = 0; torn < 130; torn += 3) {
    Rig rig;
    rig.start();
    rig.trail->record(anne, {.kind = AuditKind::command, .what = "claim", .entry = LogIndex{41}});
    rig.read(7);
    rig.trail->record(anne, {.kind = AuditKind::command, .what = "accept", .entry = LogIndex{42}});
    rig.trail->flush();
    std::filesystem::resize_file(rig.path(), std::filesystem::file_size(rig.path()) - torn);
    rig.start();
    EXPECT_EQ(rig.trail->last_entry(), LogIndex{torn == 0 ? 42U : 41U});
    EXPECT_EQ(rig.count("torn_bytes="), torn == 0 ? 0U : 1U);
    ASSERT_EQ(rig.problems(), intact) << torn;
  }
}

TEST(Trail, ADamagedLastLineStaysAndRecordingGoesOn) {
  Rig rig;
  rig.start();
  std::ofstream(rig.path(), std::ios::app) << "damage\n";
  rig.start();
  rig.read(7);
  EXPECT_EQ(rig.count("|read|"), 1U);
  EXPECT_EQ(rig.count("damage"), 1U);
  EXPECT_NE(rig.problems(), intact);
}

TEST(Trail, OnAFullDiskLinesWaitAndWhatDoesNotFitIsCounted) {
  Rig rig;
  rig.settings.waiting_bytes_max = 1000;
  rig.start();
  rlimit usual{};
  ::getrlimit(RLIMIT_FSIZE, &usual);
  const rlimit full{std::filesystem::file_size(rig.path()) + 10, usual.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  ::setrlimit(RLIMIT_FSIZE, &full);
  for (std::uint64_t exam = 1; exam <= 50; ++exam) rig.read(exam);
  rig.trail->maintain();
  ::setrlimit(RLIMIT_FSIZE, &usual);
  std::signal(SIGXFSZ, handler);
  std::clearerr(stderr);
  EXPECT_EQ(rig.readings.of("failing"), 1U);
  EXPECT_FALSE(rig.trail->synced_head());

  rig.trail->maintain();
  const std::uint64_t lost = rig.readings.of("lost_lines_total");
  EXPECT_EQ(rig.readings.of("failing"), 0U);
  EXPECT_GT(rig.count("|read|"), 10U);
  EXPECT_EQ(rig.count("|read|") + lost, 50U);
  EXPECT_EQ(rig.count("|lines=" + std::to_string(lost) + '|'), 1U);
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, ASecondNodeWaitsForTheFolderAndThenContinuesItsChain) {
  Rig rig;
  rig.start();
  Trail second(rig.settings, rig.metrics);
  second.open();
  second.record(anne, {.what = "waited"});
  second.maintain();
  EXPECT_EQ(rig.readings.of("failing"), 1U);
  rig.read(7);
  rig.trail.reset();
  second.maintain();
  EXPECT_EQ(rig.count("|waited|"), 1U);
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, AFolderThatIsRemovedComesBackAndTheLossIsReported) {
  Rig rig;
  rig.start();
  std::filesystem::remove_all(rig.settings.folder);
  for (int second = 0; second < 2; ++second) rig.trail->maintain();
  rig.read(7);
  EXPECT_EQ(rig.count("|read|"), 1U);
  EXPECT_EQ(rig.problems(),
            std::vector<std::string>{
                "lines 1 to 2 are missing, and the node did not record that they expired"});
}

TEST(Trail, OldFilesExpireButAClockThatJumpsCannotEmptyTheFolder) {
  Rig rig;
  rig.settings.keep_days = 3;
  rig.start();
  for (int day = 0; day < 6; ++day) {
    rig.now = rig.now + 24_h;
    rig.trail->maintain();
  }
  ASSERT_EQ(rig.files().size(), 4U);
  EXPECT_EQ(rig.files().front().day, "2026-11-26");
  rig.now = rig.now + 24_h * 1000;
  rig.trail->maintain();
  EXPECT_EQ(rig.files().front().day, "2026-11-28");
  rig.now = rig.now - 24_h * 1000;
  rig.read(7);
  EXPECT_EQ(rig.files().back().day, "2026-11-29");
  EXPECT_EQ(rig.problems(), intact);
}

TEST(Trail, SyslogGetsEveryLineInOrderAlsoIfItWasNotReading) {
  Rig rig;
  rig.settings.syslog = rig.root / "log";
  rig.settings.centre = "lyon";
  const OpenFile daemon(::socket(AF_UNIX, SOCK_DGRAM, 0));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  rig.settings.syslog.native().copy(address.sun_path, sizeof address.sun_path - 1);
  ASSERT_EQ(::bind(daemon.descriptor(), reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  rig.start();
  for (std::uint64_t exam = 1; exam <= 1000; ++exam) rig.read(exam);  // more than a socket holds
  for (const std::string& line : rig.lines()) {
    std::string message(1024, '\0');
    message.resize(
        static_cast<std::size_t>(::recv(daemon.descriptor(), message.data(), message.size(), 0)));
    ASSERT_EQ(message, "<110>vigie-audit: lyon " + line);
  }
}

TEST(SyslogCopy, WithoutADaemonTheQueueIsBoundedAndTheRestIsCounted) {
  Rig rig;
  const std::string line = std::string(SyslogCopy::queue_bytes_max / 4 - 1, 'x') + '\n';
  {
    SyslogCopy copy(rig.root / "absent", "lyon", rig.metrics);
    for (int i = 0; i < 10; ++i) copy.add(line);
  }
  EXPECT_GE(rig.readings.of("syslog_dropped_lines_total"), 2U);
  EXPECT_EQ(rig.readings.of("syslog_failing"), 1U);
}

}  // namespace
}  // namespace vigie::audit::test
