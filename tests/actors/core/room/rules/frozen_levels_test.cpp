// Released levels are frozen: the same commands give the state, replies and events that the release
// gave. The hashes up to level 10 come from the rules of 0.2.0, those of level 11 from 0.3.0,
// and those of level 12 from 0.4.0.
//
// If a hash changes, put the changed rule behind a predicate of a new level (levels.hpp). If a
// generator or night.hpp's directory must change, record the hashes again with the release's rules,
// never with today's (tests/released/README.md). The test e2e/released reads both tables.
#include <random>

#include "tests/actors/core/room/night.hpp"
#include "tests/actors/core/room/rules/frozen/level_12_scripts.hpp"
#include "tests/actors/core/room/rules/frozen/random_histories.hpp"
#include "tests/actors/core/room/rules/frozen/scripted_histories.hpp"

namespace vigie::room::test {
namespace {

class FrozenNight {
 public:
  FrozenNight(Level level, std::uint64_t seed) : night_(directory(), level), random_(seed) {
    night_.is_checked = false;
  }

  std::uint64_t run(std::uint64_t hash) {
    const auto mix = [&](auto value) {
      hash = hash * 1'000'003 + static_cast<std::uint64_t>(value);
    };
    for (int step = 0; step < 600; ++step) {
      if (step % 200 == 0) night_.submit(std::to_string(step));
      night_.pass(below(100) ? 1_s : 10_min);
      const auto& exams = night_.room.state().exams().slots();
      const Exam exam = std::next(exams.begin(), below(exams.size()))->second.record;
      const Answer answer = send(exam, below(8) ? any_command(exam) : next_step(exam));
      mix(answer.code), mix(answer.reason.why), mix(answer.duplicate);
      for (const Event& event : night_.out.events) mix(event.kind), mix(event.session.value);
      for (const char byte : canonical_bytes(night_.room.digest())) mix(byte & 0xff);
    }
    return hash;
  }

 private:
  static Directory directory() {
    Directory d = three_centres();
    for (Establishment& one : d.establishments) one.protocol_ack = true;
    std::ranges::find(d.people, p_bruno, &Person::id)->privileges[0].status =
        PrivilegeStatus::supervised;
    return d;
  }
  std::uint32_t below(std::size_t n) { return static_cast<std::uint32_t>(random_() % n); }
  template <class Enum>
  Enum any(std::size_t count) {
    return static_cast<Enum>(below(count));
  }
  PersonId any_reader() { return std::array{p_anne, p_bruno, p_lea}[below(3)]; }

  Answer send(const Exam& exam, const Command& command) {
    Actor* const staff[] = {&night_.read(exam.reader && below(5) ? exam.reader : any_reader()),
                            &night_.regulator(),
                            &night_.technologist(),
                            &night_.requester(),
                            &night_.head(),
                            nullptr};
    for (;;) {
      Actor* sender = staff[below(6)];
      if (command_info(command.index()).is_for(sender ? sender->role : Role::node) || !below(50))
        return sender ? sender->say(command) : night_.node(marseille, command);
    }
  }

  Command next_step(const Exam& e) {
    if (e.state == ExamState::in_regulation) return Accept{e.id, "R", "TDM v1", any<Urgency>(4)};
    if (e.state <= ExamState::needs_info) return Claim{e.id};
    if (e.state <= ExamState::acquiring) return AcquisitionComplete{{e.id, {}}, {}, {}, 9};
    if (e.state == ExamState::offered) return AcceptOffer{e.id, e.epoch};
    if (e.state == ExamState::held) return Resume{e.id};
    return is_in_hand(e.state) ? Sign{e.id, e.epoch, {100 + below(1000)}, "b"}
                               : Command{SetReader{}};
  }

  Command any_command(const Exam& e) {
    const ExamId id = e.id;
    const ExamRef ref{id, {}};
    const ReportId report =
        e.reports.empty() || below(2) ? ReportId{below(60)} : e.reports[below(e.reports.size())].id;
    const Epoch epoch = below(6) ? e.epoch : Epoch{0, below(2)};
    const std::string text = std::array{"a", "a", "b", "b", "b", "\xe9", ""}[below(7)];
    const bool yes = below(2);
    Request order = e.request;
    order.side = any<Side>(3);
    const Sign sign{id, epoch, report, text, yes ? "EP" : ""};
    const Preliminary first{id, epoch, report, text, sign.critical};
    const ReviseReport revise{id, report, static_cast<ReportKind>(4 + below(3)), text,
                              sign.critical};
    const Command all[] = {
        sign,
        first,
        revise,
        revise,
        SetReader{},
        SettleLate{id, report, yes},
        FileReport{any_reader(), night_.at, sign},
        FileReport{any_reader(), night_.at, first},
        FileReport{any_reader(), night_.at, revise},
        Amend{order, std::to_string(below(999))},
        Cancel{ref, text},
        ReleaseClaim{id},
        Claim{id},
        AskInfo{id, text},
        ProvideInfo{ref, text},
        Refuse{id, text, yes},
        ReviseProtocol{id, "AVC v3", text},
        AckProtocol{ref, 1},
        AckChange{ref, order.modality, order.side, order.procedure},
        AcquisitionStarted{ref},
        ImagesProgress{ref, below(20), below(20)},
        AcquisitionComplete{ref, {}, {}, below(2), yes, text},
        AcceptOffer{id, epoch},
        DeclineOffer{id, epoch, any<DeclineReason>(5)},
        Release{id, epoch, text},
        Suspend{id, epoch},
        WantImages{id, epoch, text},
        SetUrgency{ref, any<Urgency>(4), text},
        Hold{id, text},
        Resume{id},
        TakeOver{id, text},
        Direct{id, any_reader(), text},
        Pin{id, yes, text},
        AnswerCancel{id, yes, text},
        Bypass{id, text},
        TellResult{id, text, text},
        AckCritical{ref},
        CloseTask{id, e.tasks.empty() ? TaskKind::none : e.tasks.back().kind, text},
        AskRead{id, any<Purpose>(7), {}, Region::head, {}, yes, text},
        ResendReport{id, {}, text},
        PostMessage{id, {below(4)}, Role::regulator, text},
        ReadMessages{id, {below(4)}},
        LinkOrder{night_.room.state().exams().slots().begin()->first, order.key,
                  yes ? id : ExamId{}}};
    return all[below(std::size(all))];
  }

  Night night_;
  std::mt19937_64 random_;
};

TEST(FrozenLevels, AnyCommandHasTheResultThatItHadInTheRelease) {
  const std::pair<Level, std::uint64_t> recorded[] = {
      {{1}, 14333392029564143858u}, {{8}, 10740872101841125081u}, {{9}, 2916716328934190854u},
      {{10}, 4724699239938987164u}, {{11}, 2923525131311188960u}, {{12}, 8161226396675861229u}};
  for (const auto& [level, expected] : recorded) {
    std::uint64_t hash = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) hash = FrozenNight(level, seed).run(hash);
    EXPECT_EQ(hash, expected) << "level " << level.value;
  }
}

TEST(FrozenLevels, WholeHistoriesHaveTheResultsThatTheyHadInTheRelease) {
  const struct {
    Level level;
    std::uint64_t random, scripted;
  } recorded[] = {{{11}, 6522495131973682197u, 2770103101899970241u},
                  {{12}, 8556273008288117615u, 14762919790380127862u}};
  for (const auto& [level, random, scripted] : recorded) {
    std::uint64_t hash = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) hash += frozen::random_history(level, seed);
    EXPECT_EQ(hash, random) << "level " << level.value;
    hash = frozen::scripted_histories(level);
    if (level >= Level{12}) hash = frozen::level_12_scripts(level, hash);
    EXPECT_EQ(hash, scripted) << "level " << level.value;
  }
}

}  // namespace
}  // namespace vigie::room::test
