// Each of the directory's [rules] is followed: a night in which one of them says something else
// goes another way.
#include <array>
#include <set>

#include "tests/actors/core/room/random_night.hpp"

namespace vigie::room::test {
namespace {

struct OtherRule {
  const char* name;  ///< as the directory's file has it
  Millis Rules::* rule;
  Millis value;  ///< instead of the default
};
constexpr std::array other_rules = {
    OtherRule{"offer_timeout", &Rules::offer_timeout, 2_s},
    OtherRule{"offer_timeout_p0", &Rules::offer_timeout_p0, 2_s},
    OtherRule{"claim_lease", &Rules::claim_lease, 2_s},
    OtherRule{"relax_any", &Rules::relax_any, 2_s},
    OtherRule{"relax_overflow", &Rules::relax_overflow, 61_s},
    OtherRule{"target_p0", &Rules::target_p0, 1_min},
    OtherRule{"target_p1", &Rules::target_p1, 1_min},
    OtherRule{"target_p2", &Rules::target_p2, 1_min},
    OtherRule{"target_p3", &Rules::target_p3, 1_min},
    OtherRule{"info_reminder", &Rules::info_reminder, 2_s},
    OtherRule{"no_images", &Rules::no_images, 2_s},
    OtherRule{"images_stalled", &Rules::images_stalled, 2_s},
    OtherRule{"delivery_owner_timeout", &Rules::delivery_owner_timeout, 2_s},
    OtherRule{"close_after", &Rules::close_after, 2_s},
    OtherRule{"bundle", &Rules::bundle, 0_ms},
    OtherRule{"agreement_grace", &Rules::agreement_grace, 5_h},
    OtherRule{"protocol_ack", &Rules::protocol_ack, 2_s},
    OtherRule{"cancel_answer", &Rules::cancel_answer, 2_s},
    OtherRule{"hold_reminder", &Rules::hold_reminder, 2_s},
    OtherRule{"reserve", &Rules::reserve, 2_s},
    OtherRule{"preliminary_reminder", &Rules::preliminary_reminder, 2_s},
    OtherRule{"critical_ack", &Rules::critical_ack, 2_s},
    OtherRule{"undelivered", &Rules::undelivered, 2_s},
    OtherRule{"undelivered_call", &Rules::undelivered_call, 2_s},
    OtherRule{"task", &Rules::task, 2_s},
    OtherRule{"duty_succession", &Rules::duty_succession, 2_s},
    OtherRule{"no_show", &Rules::no_show, 2_s},
    OtherRule{"overflow_open", &Rules::overflow_open, 11_min},
    OtherRule{"overflow_close", &Rules::overflow_close, 1_min}};
static_assert(other_rules.size() * sizeof(Millis) == offsetof(Rules, need_to_know),
              "each time has its line");

constexpr std::uint64_t rule_nights_max = 200;

/// What somebody could have sent.
std::vector<Stamped> random_night(std::uint64_t seed) {
  Proposal founding;
  founding.command = ApplyDirectory{busy_centres()};
  std::vector<Stamped> night{{FedTime{1'700'000'000'000}, founding}};
  Room room;
  Driver driver(seed, room);
  for (int i = 0; i < 400; ++i) {
    Effects effects;
    room.apply(next(room.applied()), night.back().at, night.back().proposal, effects);
    driver.saw(effects);
    night.push_back(driver.draw());
  }
  return night;
}

/// With technologists who acknowledge, an agreement that has ended when the next guard begins, and
/// a short shift.
void enrich(Directory& d) {
  for (Establishment& e : d.establishments) e.protocol_ack = true;
  if (!d.agreements.empty()) d.agreements.back().bands.add(Band::day);
  constexpr UtcTime first_minute{1'700'000'040'000};
  Shift& shift = d.roster.emplace_back();
  shift.person = p_mia;
  shift.site = marseille;
  shift.from = first_minute;
  shift.until = first_minute + 2_min;
}

/// All that is told of a night, with the marks of each exam and by when it is to be read.
std::string event_trace_of(const std::vector<Stamped>& night, const OtherRule* other) {
  Room room;
  std::string event_trace;
  for (Stamped entry : night) {
    auto* directory = std::get_if<ApplyDirectory>(&entry.proposal.command);
    if (directory) enrich(directory->directory);
    if (directory && other) directory->directory.rules.*other->rule = other->value;
    Effects effects;
    room.apply(next(room.applied()), entry.at, entry.proposal, effects);
    for (const Event& event : effects.events) {
      const Exam* exam = room.state().exams().find(event.exam);
      event_trace.append(name_of(event.kind)).append(event.text);
      for (const std::uint64_t number :
           {static_cast<std::uint64_t>(event.at.value), event.exam.value,
            std::uint64_t{event.by.value}, std::uint64_t{event.site.value},
            exam ? static_cast<std::uint64_t>(exam->flags) : 0,
            exam ? static_cast<std::uint64_t>(exam->deadline.value) : 0}) {
        event_trace.append(" ").append(std::to_string(number));
      }
      event_trace += '\n';
    }
  }
  return event_trace;
}

TEST(Rules, EachOfThemChangesHowANightGoes) {
  std::set<std::string> without_effect;
  for (const OtherRule& other : other_rules) without_effect.insert(other.name);
  for (std::uint64_t seed = 1; seed <= rule_nights_max && !without_effect.empty(); ++seed) {
    const auto night = random_night(seed);
    const std::string usual = event_trace_of(night, nullptr);
    for (const OtherRule& other : other_rules) {
      if (!without_effect.contains(other.name)) continue;
      if (event_trace_of(night, &other) != usual) without_effect.erase(other.name);
    }
  }
  for (const std::string& name : without_effect) ADD_FAILURE() << name << " changes nothing";
}

TEST(Protocols, SayHowLongImagesMayPauseAndAReadingTakes) {
  Directory d = three_centres();
  for (Protocol& protocol : d.protocols) {
    if (protocol.code != "TDM v1") continue;
    protocol.quiet = 30_s;
    protocol.expected_minutes = 5;
  }
  Shift& shift = d.roster.emplace_back();
  shift.person = p_anne;
  shift.site = bordeaux;
  shift.from = begin;
  shift.until = begin + 1_h;
  Night night(d);
  Actor& anne = night.read(p_anne);
  night.wait(50_min);
  const ExamId exam = night.protocolled("A1");
  night.technologist().say(ImagesProgress{{exam, {}}, 10, 0});
  anne.free();
  night.wait(30_s);
  EXPECT_EQ(anne.in_hand(), exam) << "complete after half a minute, and five more are left";
}

}  // namespace
}  // namespace vigie::room::test
