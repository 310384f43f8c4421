#include "nodes/office/capacity/replay/replay.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <queue>
#include <string>
#include <utility>

#include "actors/core/room/room.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::capacity {
namespace {

// The directory of a replay: the federation's routing, with the replay's own people and keys.

/// The key of the node at the added site.
constexpr KeyId replay_node_key{1};
/// The key of Staff::readers[position]. The position after the last is a regulator's.
constexpr KeyId replay_key(std::size_t position) {
  return {static_cast<std::uint32_t>(position + 2)};
}

/// An id that no site of `live` has. The replay adds that site to every provider group.
SiteId added_site(const Directory& live) {
  SiteId id{1};
  while (std::ranges::contains(live.sites, id, &Site::id)) ++id.value;
  return id;
}

/// Every modality and region has a protocol, and a vital one for P0.
std::string replay_protocol(Modality modality, Region region, Urgency urgency) {
  return {static_cast<char>('a' + static_cast<int>(modality)),
          static_cast<char>('a' + static_cast<int>(region)), urgency == Urgency::p0 ? '0' : '1'};
}

void add_sites(Directory& directory, const Directory& live) {
  Site added;
  added.id = added_site(live);
  added.name = "replay";
  added.code = "SIM";
  directory.sites = live.sites;
  directory.sites.push_back(added);
  for (Site& site : directory.sites) {
    site.posts = limits::sessions_count;
    site.enrolled.clear();
    site.node_key = {};
  }
  directory.groups = live.groups;
  for (ProviderGroup& group : directory.groups) group.sites.push_back(added.id);
  directory.keys.push_back({.id = replay_node_key, .person = {}, .node = added.id});
}

void add_hospitals(Directory& directory, const Directory& live) {
  directory.establishments = live.establishments;
  for (Establishment& hospital : directory.establishments) {
    hospital.recipients.clear();
    hospital.protocol_ack = hospital.images_from_pacs = false;
  }
  directory.agreements = live.agreements;
  for (Agreement& agreement : directory.agreements) agreement.regulation = Regulation::none;
}

void add_people(Directory& directory, const Staff& staff) {
  Staff all{staff.readers, {}, {}};
  Person& regulator = add_generalist(all);
  regulator.roles = Set<Role>::of(Role::regulator);
  regulator.qualifications = {{Role::regulator}};
  directory.people = std::move(all.readers);
  for (std::size_t i = 0; i < directory.people.size(); ++i) {
    Person& person = directory.people[i];
    for (Privilege& privilege : person.privileges) {
      if (privilege.status == PrivilegeStatus::supervised) {
        privilege.status = PrivilegeStatus::autonomous;
      }
    }
    directory.keys.push_back({.id = replay_key(i), .person = person.id, .node = {}});
  }
  directory.roster = staff.roster;
}

/// With the skill and expected time of the federation's first such protocol, if it has one.
Protocol protocol_like(const Directory& live, Modality modality, Region region, Urgency urgency) {
  Protocol protocol;
  protocol.code = replay_protocol(modality, region, urgency);
  protocol.modality = modality;
  protocol.region = region;
  protocol.vital = urgency == Urgency::p0;
  const Protocol* model = nullptr;
  for (const Protocol& other : live.protocols) {
    if (other.modality != modality || other.region != region) continue;
    if (other.vital && !protocol.vital) continue;
    if (!model || (other.vital && !model->vital)) model = &other;
  }
  if (model) {
    protocol.skill = model->skill;
    protocol.expected_minutes = model->expected_minutes;
  }
  return protocol;
}

void add_protocols(Directory& directory, const Directory& live) {
  for (int modality = 1; modality <= static_cast<int>(Modality::other); ++modality) {
    for (int region = 0; region <= static_cast<int>(Region::whole_body); ++region) {
      for (const Urgency urgency : {Urgency::p0, Urgency::p2}) {
        directory.protocols.push_back(protocol_like(live, static_cast<Modality>(modality),
                                                    static_cast<Region>(region), urgency));
      }
    }
  }
}

/// Leaves out what a replay does not simulate: regulation, deliveries, the PACS, limits on posts,
/// and supervision, whose second readings are among the measured arrivals.
Directory replay_directory(const Directory& live, const Staff& staff) {
  Directory directory;
  directory.version = 1;
  directory.federation = live.federation;
  directory.calendars = live.calendars;
  directory.entities = live.entities;
  directory.areas = live.areas;
  directory.rules = live.rules;
  directory.rules.close_after = 0_ms;  // keeps the room small
  add_sites(directory, live);
  add_hospitals(directory, live);
  add_people(directory, staff);
  add_protocols(directory, live);
  return directory;
}

/// At equal times, steps happen in this order.
enum class Step : std::uint8_t { sign, end_shift, begin_shift, first_image, ready };

struct Planned {
  UtcTime at;
  Step step = Step::sign;
  std::uint32_t of = 0;  ///< the position of a reader (sign), a shift or an arrival
  auto operator<=>(const Planned&) const = default;
};

class Replay {
 public:
  Replay(const Directory& directory, const Staff& staff, std::span<const Arrival> arrivals)
      : live_(directory),
        staff_(staff),
        arrivals_(arrivals),
        site_(added_site(directory)),
        sessions_(staff.readers.size() + 1),
        exams_(arrivals.size()),
        unsigned_(arrivals.size()) {
    result_.readings.resize(arrivals.size());
    for (std::uint32_t i = 0; i < staff.readers.size(); ++i) positions_[staff.readers[i].id] = i;
    for (std::uint32_t i = 0; i < staff.shifts.size(); ++i) {
      if (staff.shifts[i].until <= staff.shifts[i].from) continue;
      planned_.push({staff.shifts[i].from, Step::begin_shift, i});
      planned_.push({staff.shifts[i].until, Step::end_shift, i});
    }
    for (std::uint32_t i = 0; i < arrivals.size(); ++i) {
      const Arrival& arrival = arrivals[i];
      planned_.push({arrival.ready_at, Step::ready, i});
      if (arrival.transfer > 0_ms) {
        planned_.push({arrival.ready_at - arrival.transfer, Step::first_image, i});
      }
    }
  }

  Result<Replayed> run(UtcTime until, const std::atomic<bool>* is_cancelled) {
    if (unsigned_ == 0) return std::move(result_);
    now_ = planned_.top().at;
    as_node(ApplyDirectory{replay_directory(live_, staff_)});
    as_node(SetLevel{level_max});
    while (unsigned_ > 0 && !failure_) {
      if (is_cancelled && is_cancelled->load(std::memory_order_relaxed)) {
        return Error{Errc::stopping, {}};
      }
      const UtcTime next = planned_.empty() ? until : std::min(planned_.top().at, until);
      if (tick_before(next)) continue;
      if (next == until) break;
      take_step();
    }
    if (failure_) return *failure_;
    result_.digest = to_hex(room_.digest());
    return std::move(result_);
  }

 private:
  struct Session {
    Incarnation incarnation;
    RequestNo request;
    bool is_attached = false;
    bool is_on_shift = false;  ///< false while attached: logs out after signing
    SiteId site;
    std::optional<std::uint32_t> arrival;  ///< being read
    Epoch epoch;
  };

  void take_step() {
    const Planned planned = planned_.top();
    planned_.pop();
    now_ = planned.at;
    switch (planned.step) {
      case Step::sign:
        return sign(planned.of);
      case Step::end_shift:
        return end_shift(staff_.shifts[planned.of]);
      case Step::begin_shift:
        return begin_shift(staff_.shifts[planned.of]);
      case Step::first_image:
        return first_image(planned.of);
      case Step::ready:
        return make_ready(planned.of);
    }
  }

  /// A timeout can only assign an exam if one waits while a reader is free. Otherwise it fires with
  /// the next entry, to the same effect.
  bool tick_before(UtcTime next) {
    const room::State& state = room_.state();
    if (state.waiting().size() == 0 || state.free_readers().empty()) return false;
    const UtcTime due{room_.next_due().value};
    if (!due || due > next) return false;
    now_ = std::max(now_, due);
    as_node(Tick{});
    return true;
  }

  Answer apply(Proposal& proposal) {
    if (failure_) return {};
    proposal.door = site_;
    effects_ = {};
    Answer answer = room_.apply(next(room_.applied()), {now_.value}, proposal, effects_);
    ++result_.entries;
    if (answer.code != Errc::ok) {
      failure_ = Error{answer.code, fmt::format("the simulated waiting room refused {}: {}",
                                                name_of(proposal.command), answer.text)};
    }
    for (const Event& event : effects_.events) {
      if (event.kind == EventKind::read_accepted) begin_reading(event);
    }
    return answer;
  }

  Answer as_node(Command command) {
    Proposal proposal;
    proposal.key = replay_node_key;
    proposal.command = std::move(command);
    return apply(proposal);
  }

  void as_person(std::uint32_t position, Command command) {
    Session& session = sessions_[position];
    Proposal proposal;
    proposal.key = replay_key(position);
    proposal.session = {position + 1U};
    proposal.incarnation = session.incarnation;
    proposal.request = session.request = next(session.request);
    proposal.command = std::move(command);
    apply(proposal);
  }

  void attach(std::uint32_t position, Role role) {
    Session& session = sessions_[position];
    session.is_attached = true;
    session.incarnation = next(session.incarnation);
    session.request = {};
    Proposal proposal;
    proposal.key = replay_key(position);
    proposal.command = Attach{{position + 1U},
                              session.incarnation,
                              {},
                              role,
                              session.site ? session.site : site_,
                              {},
                              AcceptMode::automatic};
    apply(proposal);
  }

  void submit(std::uint32_t i, bool has_all_images) {
    const Arrival& arrival = arrivals_[i];
    const Establishment* hospital = room_.directory().establishment(arrival.hospital);
    Submit command;
    Request& request = command.requests.emplace_back();
    request.key = {hospital ? hospital->legal_entity : LegalEntityId{}, {}, std::to_string(i)};
    request.establishment = arrival.hospital;
    request.modality = arrival.modality;
    request.region = arrival.region;
    request.age_class = arrival.age;
    request.asked = arrival.urgency;
    request.protocol = replay_protocol(arrival.modality, arrival.region, arrival.urgency);
    request.images_complete = has_all_images;
    exams_[i] = as_node(std::move(command)).exam;
    const Exam* exam = room_.state().exams().find(exams_[i]);
    if (exam && exam->state == ExamState::requested) regulate(i);
  }

  /// For an exam that no agreement covers. In the history a regulator accepted it too.
  void regulate(std::uint32_t i) {
    const auto regulator = static_cast<std::uint32_t>(staff_.readers.size());
    if (!sessions_[regulator].is_attached) attach(regulator, Role::regulator);
    const Arrival& arrival = arrivals_[i];
    as_person(regulator, Claim{exams_[i]});
    as_person(regulator, Accept{exams_[i], "yes",
                                replay_protocol(arrival.modality, arrival.region, arrival.urgency),
                                arrival.urgency});
  }

  void first_image(std::uint32_t i) {
    submit(i, false);
    as_node(ImagesProgress{{exams_[i], {}}, 1, 2});
  }

  void make_ready(std::uint32_t i) {
    if (exams_[i]) {
      as_node(ImagesProgress{{exams_[i], {}}, 2, 2});
    } else {
      submit(i, true);
    }
    const Exam* exam = room_.state().exams().find(exams_[i]);
    if (exam) result_.readings[i].deadline = {exam->deadline.value};
  }

  void begin_reading(const Event& event) {
    const std::uint32_t position = positions_.at(event.by);
    const Exam* exam = room_.state().exams().find(event.exam);
    Session& session = sessions_[position];
    VIGIE_ASSERT(exam != nullptr && !session.arrival);
    const auto i = static_cast<std::uint32_t>(std::stoul(exam->request.key.number));
    session.arrival = i;
    session.epoch = exam->epoch;
    result_.readings[i].started_at = now_;
    result_.readings[i].site = session.site;
    result_.order.push_back(i);
    planned_.push({now_ + arrivals_[i].reading, Step::sign, position});
  }

  void sign(std::uint32_t position) {
    Session& session = sessions_[position];
    const std::uint32_t i = *std::exchange(session.arrival, std::nullopt);
    --unsigned_;
    as_person(position, Sign{exams_[i], session.epoch, {i + 1U}, "."});
    if (!session.is_on_shift) detach(position);
  }

  void begin_shift(const Shift& shift) {
    const std::uint32_t position = positions_.at(shift.person);
    Session& session = sessions_[position];
    session.is_on_shift = true;
    if (session.is_attached) {
      return as_person(position, SetReader{ReaderMode::free, AcceptMode::automatic});
    }
    session.site = shift.site;
    attach(position, Role::reader);
  }

  // The reader pauses first, because a timeout that is due may still give them an exam.
  void end_shift(const Shift& shift) {
    const std::uint32_t position = positions_.at(shift.person);
    sessions_[position].is_on_shift = false;
    as_person(position, SetReader{ReaderMode::off, AcceptMode::automatic});
    if (!sessions_[position].arrival) detach(position);
  }

  void detach(std::uint32_t position) {
    sessions_[position].is_attached = false;
    as_person(position, Detach{});
  }

  const Directory& live_;
  const Staff& staff_;
  const std::span<const Arrival> arrivals_;
  const SiteId site_;
  std::map<PersonId, std::uint32_t> positions_;  ///< in staff_.readers
  std::vector<Session> sessions_;                ///< the readers', then the regulator's
  std::vector<ExamId> exams_;                    ///< by arrival
  std::size_t unsigned_;
  std::priority_queue<Planned, std::vector<Planned>, std::greater<>> planned_;
  room::Room room_;
  room::Effects effects_;
  UtcTime now_;  ///< federation time is UTC here
  std::optional<Error> failure_;
  Replayed result_;
};

}  // namespace

Result<Replayed> replay(const Directory& directory, const Staff& staff,
                        std::span<const Arrival> arrivals, UtcTime until,
                        const std::atomic<bool>* is_cancelled) {
  return Replay(directory, staff, arrivals).run(until, is_cancelled);
}

Person& add_generalist(Staff& staff) {
  Person person;
  for (const Person& other : staff.readers) person.id = std::max(person.id, other.id);
  ++person.id.value;
  person.name = person.rpps = std::to_string(person.id.value);
  person.roles.add(Role::reader);
  person.privileges = {{Set<Modality>{0xffff}}};
  person.skills = {0xffff};
  return staff.readers.emplace_back(std::move(person));
}

void add_hourly_readers(Staff& staff, SiteId site, UtcTime first_hour,
                        std::span<const int> counts) {
  std::deque<PersonId> resting;
  std::deque<std::size_t> working;  // positions in staff.shifts
  UtcTime hour = first_hour;
  for (const int count : counts) {
    for (; std::ssize(working) > count; working.pop_front()) {
      resting.push_back(staff.shifts[working.front()].person);
    }
    for (; std::ssize(working) < count; resting.pop_front()) {
      if (resting.empty()) resting.push_back(add_generalist(staff).id);
      working.push_back(staff.shifts.size());
      staff.shifts.push_back({resting.front(), site, hour, hour});
    }
    hour = hour + 1_h;
    for (const std::size_t shift : working) staff.shifts[shift].until = hour;
  }
}

}  // namespace vigie::capacity
