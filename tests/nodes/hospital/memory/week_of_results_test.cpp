// Hospitals send a week of laboratory results through the real intake and room. `ops/check memory`
// runs it at full size. Names are random letters.
#include <fmt/core.h>

#include <cstdlib>
#include <ctime>
#include <random>

#include "actors/host/storage/chunk_compression.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

/// Patient N belongs to hospital N modulo their count. Of 100, 8 have renal failure and 7 an
/// allergy.
class LaboratoryWeek {
 public:
  LaboratoryWeek(unsigned hospitals, unsigned patients_per_day)
      : hospitals_(hospitals), count_(hospitals * patients_per_day * 7) {
    line_.night.is_checked = false;
    Directory directory = line_.night.room.directory();
    ++directory.version;
    const Establishment model = *directory.establishment(room::test::timone);
    for (unsigned i = 0; i < hospitals; ++i) {
      Establishment& added = directory.establishments.emplace_back(model);
      added.id = hospital_of(i);
      added.name = fmt::format("hospital-{}", i);
    }
    const Answer answer = line_.night.node(room::test::lyon, ApplyDirectory{directory});
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    line_.fixed_directory = std::make_shared<Directory>(std::move(directory));
  }

  unsigned count() const { return count_; }

  /// @return The processor time of the next patient's messages, in microseconds.
  double send_next() {
    const unsigned n = sent_++;
    line_.night.pass(Millis{(24_h * 7 - 1_min).value / count_});
    line_.sent_at = hl7::timestamp({line_.night.room.state().utc(line_.night.at), 0});
    const std::string patient = select(n);
    const bool is_renal = hazard_of(n) == "creatinine";
    const std::string results = fmt::format(
        "OBR|1||L{0}|BIO^Biochimie|||{1}\r"
        "OBX|1|NM|14682-9^Créatinine^LN||{2}|umol/L|45-90|{3}|||F|||{1}\r"
        "OBX|2|NM|62238-1^DFG estimé^LN||{4}|mL/min/1.73m2|>60|{5}|||F|||{1}\r"
        "OBX|3|NM|1988-5^CRP^LN||{6}|mg/L|<5|H|||F|||{1}\r",
        n, line_.sent_at, (is_renal ? 300 : 50) + n % 23, is_renal ? 'H' : 'N',
        (is_renal ? 9 : 85) + n % 13, is_renal ? 'L' : 'N', 6 + n % 89);
    const std::clock_t begun = std::clock();
    if (hazard_of(n) == "allergy") {
      EXPECT_TRUE(
          is_taken(line_.send("ADT^A01", patient + "AL1|1|DA|^Produit iodé|SV|Urticaire\r")));
    }
    EXPECT_TRUE(is_taken(line_.send("ORU^R01", patient + results)));
    return 1e6 * static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
  }

  /// In MB: as stored, and as sent.
  std::pair<double, double> snapshot_size() {
    room::Room& room = line_.night.room;
    std::string whole;
    for (room.begin_snapshot(); room.snapshot_begun();)
      whole += room.next_snapshot_piece(limits::snapshot_chunk_bytes);
    std::size_t sent = 0;
    for (std::size_t at = 0; at < whole.size(); at += limits::snapshot_chunk_bytes) {
      replica::SnapshotChunk chunk{{}, 0, Payload(whole.substr(at, limits::snapshot_chunk_bytes))};
      actors::compress_chunk(chunk);
      sent += chunk.bytes.size();
    }
    return {static_cast<double>(whole.size()) / 1e6, static_cast<double>(sent) / 1e6};
  }

  struct Hazards {
    unsigned shown = 0, lost_with_warning = 0, lost_silently = 0;
  };
  /// Plans an order for each patient with a hazard. None is applied, so none evicts a memo.
  Hazards order_for_hazards() {
    Hazards all;
    for (unsigned n = 0; n < count_; ++n) {
      if (hazard_of(n).empty()) continue;
      const Exam exam = planned_exam(n);
      if (!shown(exam, hazard_of(n)).empty()) {
        ++all.shown;
      } else {
        ++(shown(exam, "incomplete").empty() ? all.lost_silently : all.lost_with_warning);
      }
    }
    return all;
  }

 private:
  EstablishmentId hospital_of(unsigned n) const { return {1000 + n % hospitals_}; }

  std::string_view hazard_of(unsigned n) const {
    const unsigned percentile = (n / hospitals_ + n % hospitals_) * 37 % 100;
    if (percentile >= 15) return {};
    return percentile < 8 ? "creatinine" : "allergy";
  }

  /// Gives the line to the patient's hospital. @return PID and PV1.
  std::string select(unsigned n) {
    line_.feed.establishments = {{hospital_of(n), {room::test::timone.value}, {}, {"TIMONE"}}};
    std::mt19937_64 dice(n);
    std::string names[3];
    for (std::string& name : names) {
      while (name.size() < 7) name += static_cast<char>('A' + dice() % 20);
    }
    const std::uint64_t national = 2'000'000'000'000 + dice() % 999'999'999'999, born = dice();
    return fmt::format(
        "PID|1||{0}^^^CH{1}&1.2.250.1.999.{1}&ISO^PI~{2}{3:02}^^^ASIP-SANTE-INS-NIR&1.2.250.1.213."
        "1.4.8&ISO^INS||"
        "{4}^{5}^{5}^^^^L~{6}^{5}^^^^^D||{7}{8:02}{9:02}|F||||||||||S{0}||||||||||||||VALI\r"
        "PV1|1|I|||||||||||||||||V{0}\r",
        7'000'000 + n, hospital_of(n).value, national, 97 - national % 97, names[0], names[1],
        names[2], 1935 + born % 65, 1 + born / 65 % 12, 1 + born / 780 % 28);
  }

  Exam planned_exam(unsigned n) {
    const std::string text = "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|" + line_.sent_at +
                             "||ORM^O01|O|P|2.5.1\r" + select(n) + orc("NW", "A");
    const auto message = hl7::Message::parse(text, {});
    Proposal order;
    order.command =
        Submit{{hl7::map_message(*message, line_.feed, {2023, 11, 21})->at(0).request}, "O"};
    const room::State& state = line_.night.room.state();
    hospital::complete_order(state, nullptr, state.utc(), order);
    Exam exam;
    exam.request = std::get<Submit>(order.command).requests.at(0);
    return exam;
  }

  Hospital line_;
  unsigned hospitals_, count_, sent_ = 0;
};

unsigned week_size(const char* variable, unsigned fallback) {
  const char* text = std::getenv(variable);
  return text ? static_cast<unsigned>(std::stoul(text)) : fallback;
}

TEST(WeekOfResults, LeavesEveryHazard) {
  LaboratoryWeek week(2, 5);
  for (unsigned n = 0; n < week.count(); ++n) week.send_next();
  const auto hazards = week.order_for_hazards();
  EXPECT_GT(hazards.shown, 0u);
  EXPECT_EQ(hazards.lost_with_warning + hazards.lost_silently, 0u);
}

// The week's last patients alternate with the first ones of a second room, so that a change in the
// machine's speed affects both alike.
TEST(WeekOfResults, DISABLED_KeepsItsCostAndSnapshotWithinBounds) {
  const unsigned hospitals = week_size("VIGIE_HOSPITALS", 100),
                 patients = week_size("VIGIE_PATIENTS", 200);
  LaboratoryWeek week(hospitals, patients), fresh(hospitals, patients);
  const unsigned timed = std::min(week.count(), std::max(500u, week.count() / 50));
  for (unsigned n = timed; n < week.count(); ++n) week.send_next();
  double first = 0, last = 0;
  for (unsigned n = 0; n < timed; ++n) {
    first += fresh.send_next() / timed;
    last += week.send_next() / timed;
  }
  const auto [stored_mb, sent_mb] = week.snapshot_size();
  const auto hazards = week.order_for_hazards();
  fmt::print("patients: {} at {} hospitals\n", week.count(), hospitals);
  fmt::print("hazards: {} shown, {} lost with a warning, {} lost silently\n", hazards.shown,
             hazards.lost_with_warning, hazards.lost_silently);
  fmt::print("CPU time a patient: first {:.0f} µs, last {:.0f} µs, ratio {:.2f}\n", first, last,
             last / first);
  fmt::print("snapshot: {:.1f} MB, {:.1f} MB on the wire\n", stored_mb, sent_mb);
  EXPECT_EQ(hazards.lost_with_warning + hazards.lost_silently, 0u);
  EXPECT_LE(last / first, 1.2);
  EXPECT_LE(sent_mb, 25);
}

}  // namespace
}  // namespace vigie::orders
