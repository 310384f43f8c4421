#include "tests/sim/night/service.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "actors/core/room/state/canonical.hpp"
#include "nodes/office/capacity/replay/random.hpp"

namespace vigie::night {
namespace {

constexpr std::uint32_t first_person = 50'000;  ///< the regulator; a person's key has the same id
constexpr std::uint32_t service_readers = 160;
constexpr std::array<double, 7> weekday_levels{1.06, 0.97, 0.94, 0.98, 1.08, 1.04, 0.93};

/// The load of one day, without the level that it happens to have.
LoadOptions usual_day(const ServiceOptions& options, int day) {
  const std::int64_t since_1970 = (options.first_midnight + 24_h * day + 12_h).value / (24_h).value;
  const auto weekday = static_cast<std::size_t>((since_1970 + 3) % 7);
  return {.exams_per_day = options.exams_per_day * weekday_levels[weekday],
          .seed = options.seed * 1000 + static_cast<std::uint64_t>(day),
          .day = weekday >= 5 ? Day::weekend : Day::weekday};
}

/// The readers take turns.
std::vector<Shift> service_roster(const ServiceOptions& options, const std::vector<Site>& sites) {
  std::vector<Shift> roster;
  std::uint32_t turn = 0;
  for (int hour = 0; hour < 24 * options.roster_days + 8; hour += options.shift_hours) {
    const LoadOptions day = usual_day(options, hour / 24);
    double exams = 0;
    for (int i = 0; i < options.shift_hours; ++i) {
      exams += expected(day, hour % 24 + i) / options.shift_hours;
    }
    auto count = std::max(2L, std::lround(exams * mean_read_minutes() / 60 / options.utilisation));
    const int into_thin_night = hour - 24 * options.thin_night - 18;
    if (options.thin_night >= 0 && into_thin_night >= 0 && into_thin_night < 14) count /= 2;
    const UtcTime from = options.first_midnight + 1_h * hour;
    for (; count > 0; --count, turn = (turn + 1) % service_readers) {
      roster.push_back({{first_person + 1 + turn},
                        sites[turn % sites.size()].id,
                        from,
                        from + 1_h * options.shift_hours});
    }
  }
  return roster;
}

void add_service_person(Directory& directory, std::uint32_t id) {
  Person& person = directory.people.emplace_back();
  person.id = {id};
  person.name = "reader " + std::to_string(id);
  person.rpps = std::to_string(10'000'000'000 + id);
  person.roles.add(id == first_person ? Role::regulator : Role::reader);
  person.qualifications = {{Role::regulator}};
  person.privileges = {{Set<Modality>::of(Modality::ct, Modality::mr, Modality::cr)}};
  if (id % 3 == 0) person.skills.add(Skill::neuro);
  Key& key = directory.keys.emplace_back();
  key.id = {id};
  key.person = person.id;
  key.key[0] = static_cast<std::uint8_t>(id);
  key.key[1] = static_cast<std::uint8_t>(id >> 8);
}

Directory service_directory(Directory directory, const ServiceOptions& options) {
  ++directory.version;
  for (std::uint32_t i = 0; i <= service_readers; ++i)
    add_service_person(directory, first_person + i);
  for (Site& site : directory.sites) {
    site.posts = 100;
    site.enrolled.clear();
  }
  directory.rules.undelivered_call = directory.rules.close_after;  // nobody opens the reports (T53)
  for (Establishment& hospital : directory.establishments) {
    hospital.recipients.clear();
    hospital.images_from_pacs = hospital.protocol_ack = false;
  }
  for (const Kind& kind : kinds) {
    Protocol& protocol = directory.protocols.emplace_back();
    protocol.code = protocol.name = "service " + std::string(kind.name);
    protocol.modality = kind.modality;
    protocol.region = kind.region;
  }
  directory.roster = service_roster(options, directory.sites);
  return directory;
}

}  // namespace

class Service::Driver {
 public:
  Driver(room::Room& room, const ServiceOptions& options, Log log)
      : room_(room), log_(std::move(log)), random_(~options.seed), now_(options.first_midnight) {
    node_ = *std::ranges::find_if(room.directory().keys, [](const Key& key) { return !!key.node; });
    send({}, ApplyDirectory{service_directory(room.directory(), options)});
    log_in({first_person}, Role::regulator, node_.node);
    for (const Shift& shift : room.directory().roster) {
      at(shift.from, [this, shift] { begin_shift(shift); });
    }
    for (int day = 0; day < options.days; ++day) {
      LoadOptions load = usual_day(options, day);
      load.exams_per_day *= random_.lognormal(1, 0.03);
      for (Arrival arrival : draw_load(load)) {
        arrival.urgency = std::max(arrival.urgency, options.most_urgent);
        at(options.first_midnight + 24_h * day + arrival.at, [this, arrival] { order(arrival); });
      }
    }
  }

  void run(UtcTime until) {
    while (!agenda_.empty() && agenda_.begin()->first < until) {
      const UtcTime due{room_.next_due().value};
      const bool is_timeout = due && due < agenda_.begin()->first;
      now_ = std::max(now_, is_timeout ? due : agenda_.begin()->first);
      if (is_timeout) {
        send({}, Tick{});
      } else {
        agenda_.extract(agenda_.begin()).mapped()();
      }
    }
  }

  void end() {
    for (const auto& [person, session] : sessions_) {
      if (session.is_live) send(person, Detach{});
    }
  }

  std::vector<Exam> exams() const {
    std::vector<Exam> all = closed_;
    for (const auto& [id, slot] : room_.state().exams().slots()) all.push_back(slot.record);
    return all;
  }

 private:
  struct Login {
    Incarnation incarnation;
    RequestNo request;
    bool is_live = false, is_leaving = false, is_busy = false;
    double slowness = 0;
  };

  void at(UtcTime when, std::function<void()> work) { agenda_.emplace(when, std::move(work)); }

  /// @param person 0: the node.
  Answer send(PersonId person, Command command) {
    Proposal proposal;
    proposal.key = person ? KeyId{person.value} : node_.id;
    proposal.door = node_.node;
    if (person && !std::holds_alternative<Attach>(command)) {
      Login& login = sessions_[person];
      proposal.session = {person.value};
      proposal.incarnation = login.incarnation;
      proposal.request = login.request = next(login.request);
    }
    proposal.command = std::move(command);
    room::Effects effects;
    const Answer answer = room_.apply(next(room_.applied()), {now_.value}, proposal, effects);
    VIGIE_ASSERT(answer.code == Errc::ok);
    if (log_) log_({now_.value}, proposal);
    for (const room::ArchivedExam& record : effects.archive) {
      VIGIE_ASSERT(room::from_canonical(record.bytes, closed_.emplace_back()));
    }
    for (const Event& event : effects.events) {
      if (event.kind == EventKind::read_offered) take_offer(event);
    }
    return answer;
  }

  void log_in(PersonId person, Role role, SiteId site) {
    Login& login = sessions_[person];
    login = {next(login.incarnation),
             {},
             true,
             false,
             false,
             login.slowness > 0 ? login.slowness : random_.lognormal(1, 0.15)};
    send(person, Attach{{person.value}, login.incarnation, {}, role, site, {}, AcceptMode::manual});
  }

  void begin_shift(const Shift& shift) {
    VIGIE_ASSERT(!sessions_[shift.person].is_live);
    log_in(shift.person, Role::reader, shift.site);
    send(shift.person, SetReader{ReaderMode::free, AcceptMode::manual});
    at(shift.until, [this, reader = shift.person] {
      sessions_[reader].is_leaving = true;
      leave_if_done(reader);
    });
  }

  void leave_if_done(PersonId reader) {
    Login& login = sessions_[reader];
    if (!login.is_leaving || login.is_busy) return;
    login.is_live = false;
    send(reader, Detach{});
  }

  void order(const Arrival& arrival) {
    const Kind& kind = kinds[arrival.kind];
    const auto& hospitals = room_.directory().establishments;
    const Establishment& hospital = hospitals[arrival.hospital % hospitals.size()];
    Request request;
    request.key = {hospital.legal_entity, "service", std::to_string(reading_times_.size())};
    request.establishment = hospital.id;
    request.modality = kind.modality;
    request.region = kind.region;
    request.age_class = AgeClass::adult;
    const ExamId exam = send({}, Submit{{request}, {}}).exam;
    reading_times_[exam] = arrival.read;
    send({first_person}, Claim{exam});
    send({first_person}, Accept{exam, "yes", "service " + std::string(kind.name), arrival.urgency});
    send({}, ImagesProgress{{exam, {}}, 1, 300});
    at(now_ + 1_s * random_.between(20, 160),
       [this, exam] { send({}, ImagesProgress{{exam, {}}, 300, 300}); });
  }

  void take_offer(const Event& offer) {
    const PersonId reader = offer.by;
    Login& login = sessions_[reader];
    login.is_busy = true;
    const UtcTime accepted = now_ + 1_s * random_.between(2, 14);
    const Millis reading{
        std::llround(static_cast<double>(reading_times_.at(offer.exam).value) * login.slowness)};
    at(accepted, [this, reader, exam = offer.exam, epoch = offer.epoch] {
      send(reader, AcceptOffer{exam, epoch});
    });
    at(accepted + reading, [this, reader, exam = offer.exam, epoch = offer.epoch] {
      sessions_[reader].is_busy = false;
      send(reader, Sign{exam, epoch, {exam.value}, "normal"});
      leave_if_done(reader);
    });
  }

  room::Room& room_;
  Log log_;
  capacity::Random random_;
  UtcTime now_;
  Key node_;
  std::multimap<UtcTime, std::function<void()>> agenda_;
  std::map<PersonId, Login> sessions_;
  std::map<ExamId, Millis> reading_times_;
  std::vector<Exam> closed_;
};

Service::Service(room::Room& room, const ServiceOptions& options, Log log)
    : driver_(std::make_unique<Driver>(room, options, std::move(log))) {}
Service::~Service() = default;

void Service::run(UtcTime until) { driver_->run(until); }
void Service::end() { driver_->end(); }
std::vector<Exam> Service::exams() const { return driver_->exams(); }

}  // namespace vigie::night
