// The people and hospitals around the centres, and the directory that names them. Each person is a
// model that goes about a day's work through the SDK: asks, dawdles, forgets, walks away, comes
// back elsewhere. None of them knows of faults; they only suffer them.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "tests/sim/caller.hpp"
#include "tests/sim/centre.hpp"
#include "tests/sim/invariants.hpp"

namespace vigie::sim {

inline constexpr std::uint32_t person_hospital = 100, person_regulator = 300,
                               person_administrator = 400, person_reader = 500,
                               person_assistant = 350, person_duty_head = 360,
                               person_steering = 370, person_site_lead = 380,
                               person_requester = 600, person_technologist = 700,
                               person_auditor = 410, person_board = 420, person_pacs = 430,
                               person_imaging_regulator = 440, person_change_assistant = 450;
inline constexpr std::uint32_t person_support = 470, person_erratic_gateway = 471;
/// Assistants whom the administrator retires during a run.
inline constexpr std::uint32_t person_leaver = 460, leavers = 3;
/// The id of the first hospital of add_feed_hospitals().
inline constexpr std::uint32_t feed_hospital = 200;
inline constexpr int hospitals_per_site = 1, readers_per_site = 3, regulators = 2, duty_heads = 2,
                     boards = 2, pacs_gateways = 2;
inline constexpr std::uint32_t keep_closed_days = 1;

/// Everyone in it is known; version 1 is proposed by the first leader.
Directory town_directory(int sites, Millis close_after = 5_min);
/// The administrator invites the assistant with it once in a run, and the boards race to accept.
inline constexpr PublicKey invitation_secret{0xcc, 1};
/// Adds an auditor, boards, PACS gateways and a retention period, so that the federation starts at
/// level 9.
void add_privacy(Directory& directory);
/// Makes each centre's second reader supervised, and adds a support user and a gateway.
void add_erratic_users(Directory& directory);
/// Adds two hospitals near `site` that have only an HL7 feed: one to that centre alone, and one to
/// the next centre too.
void add_feed_hospitals(Directory& directory, SiteId site);
/// Adds hospitals, and readers with keys, that take no part in the run.
void enlarge(Directory& directory, std::uint32_t hospitals, std::uint32_t readers);
PublicKey key_of(PersonId person);
/// As a directory names it: of the founding ones, or the spare one behind them.
Site site_named(SiteId id);
/// `home` first, the others behind it in their order.
std::vector<SiteId> doors_from(SiteId home, int sites);

/// What every person has to do with.
struct Town {
  World& world;
  Network& network;
  Records& records;
  ExamTracks& tracks;
  LocalRules& local;
  std::vector<std::unique_ptr<Centre>>& centres;  ///< by number; 0 is nobody
  int sites;  ///< that founded the federation; a spare one may stand behind them
  Chance chance;
  /// What people tell each other by telephone: late reports that wait, questions of regulators.
  std::map<ExamId, ReportId> late_reports{};
  std::map<EstablishmentId, std::vector<ExamId>> questions{};
  /// Exams of which a reader wants more images, or that have no order to be made under.
  std::map<EstablishmentId, std::vector<ExamId>> more_images{};
  /// Orders that are told on the phone, before or after they are sent.
  struct Call {
    Request request;
  };
  std::deque<Call> calls{};
  std::deque<Submit> calls_in_cut{};  ///< nobody links these to their orders
  bool calm = false;                  ///< nobody dawdles or wanders any more
  bool closing = false;               ///< no new work
  bool is_erratic = false;            ///< see has_erratic_users()
  Centre& centre(SiteId site) { return *centres[site.value]; }
  Chance fork() { return chance.fork(); }
};

class Person : public Target {
 public:
  /// The faults are over, or the nemesis wants something.
  virtual Caller* caller() = 0;
  /// Calls without an answer.
  virtual std::size_t waiting() const = 0;
  /// One who resumes what is on hold, whoever paused it.
  virtual bool may_resume() const { return false; }
  /// Looks away for `span` on a wire that is half dead (Network::spoil()). False: not now.
  virtual bool doze(Time, Time) { return false; }
};

/// The centre records that the hospital's feed takes protocols, unless the room knows it.
void ask_for_protocols(Centre& centre, EstablishmentId hospital);
std::unique_ptr<Person> make_hospital(Town& town, std::uint32_t number, SiteId home);
std::unique_ptr<Person> make_regulator(Town& town, std::uint32_t number, SiteId home);
/// A requester or a technologist of a house; an assistant, a duty head, a regulator who organises,
/// the lead of a site.
std::unique_ptr<Person> make_staff(Town& town, Role role, std::uint32_t number, SiteId home,
                                   EstablishmentId house = {});
std::unique_ptr<Person> make_reader(Town& town, std::uint32_t number, SiteId home);
std::unique_ptr<Person> make_pacs_gateway(Town& town, std::uint32_t number, SiteId home);
std::unique_ptr<Person> make_imaging_regulator(Town& town);
std::unique_ptr<Person> make_change_assistant(Town& town);
/// See any_command.hpp.
std::unique_ptr<Person> make_erratic_user(Town& town, Role role, std::uint32_t number, SiteId home);
/// @param hospital Whose exam it is about; 0: any.
void send_any_command(Town& town, Chance& chance, Caller& caller, EstablishmentId hospital = {});
/// A hospital's user opens or acknowledges instructions; the service phones them, or defers a task.
void attend_to_calls(Town& town, Chance& chance, Caller& caller, EstablishmentId hospital);
/// A reader, a regulator or the duty head answers a change to a reported exam.
void attend_to_changes(Town& town, Chance& chance, Caller& caller);
std::unique_ptr<Person> make_auditor(Town& town);
std::unique_ptr<Person> make_board(Town& town, PrivacyRules& rules, std::uint32_t number,
                                   SiteId home);

}  // namespace vigie::sim
