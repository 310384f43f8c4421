#include "tests/sim/directed_rig.hpp"

#include <memory>
#include <optional>
#include <utility>

#include "tests/sim/town.hpp"

namespace vigie::sim {

DirectedRig::DirectedRig(const Options& options, Watch* watch)
    : cluster(options, watch), service(cluster) {
  for (std::uint16_t i = 1; i <= options.sites; ++i) cluster.centre({i}).calm();
  pass(30 * second);  // an overseas centre that won the first election has handed over by then
  await("the founding", 60 * second, [this] {
    const SiteId leader = cluster.leader();
    return leader && host(leader).room().level() == cluster.options.level;
  });
}

Time DirectedRig::await(const std::string& what, Time limit, const std::function<bool()>& is_done) {
  const Time begun = now();
  while (is_ok() && !is_done()) {
    require(now() - begun < limit,
            "waited " + std::to_string(limit / second) + " s in vain for " + what);
    pass(10 * ms);
  }
  return now() - begun;
}

void DirectedRig::require(bool is_met, const std::string& otherwise) {
  if (is_ok() && !is_met) cluster.findings.add("liveness", otherwise);
}

SiteId DirectedRig::follower() const {
  const auto last = static_cast<std::uint16_t>(cluster.options.sites);
  return {cluster.leader().value == last ? static_cast<std::uint16_t>(last - 1) : last};
}

void DirectedRig::isolate(SiteId site, bool on) {
  for (std::uint16_t i = 1; i <= cluster.options.sites; ++i) {
    if (i == site.value) continue;
    cluster.network.cut(site, {i}, on);
    cluster.network.cut({i}, site, on);
  }
}

Answer DirectedRig::commit(SiteId site, Command command) {
  if (!is_ok()) return {};
  const std::string name(name_of(command));
  const auto reply = std::make_shared<std::optional<Answer>>();
  cluster.centre(site).propose(std::move(command),
                               [reply](const Answer& answer) { *reply = answer; });
  await("the reply to " + name, 60 * second, [&] { return reply->has_value(); });
  const Answer answer = reply->value_or(Answer{});
  require(answer.code == Errc::ok, name + " was refused: " + std::string(errc_name(answer.code)));
  return answer;
}

Submit DirectedRig::order(std::size_t bytes) {
  Request request;
  request.key = {LegalEntityId{person_hospital}, "H", std::to_string(++orders_)};
  request.establishment = {person_hospital};
  request.modality = Modality::ct;
  request.region = Region::chest;
  request.age_class = AgeClass::adult;
  request.asked = Urgency::p3;
  request.patient_key = {person_hospital, orders_};
  request.sealed.resize(bytes);
  for (char& c : request.sealed) c = static_cast<char>('0' + cluster.chance.below(75));
  Submit submit;
  submit.requests.push_back(std::move(request));
  return submit;
}

void DirectedRig::force_snapshot(SiteId leader) {
  const Submit repeated = order(order_bytes);
  const LogIndex index = commit(leader, repeated).index;
  while (is_ok() && host(leader).replica().snapshot().index < index) commit(leader, repeated);
}

Outcome DirectedRig::finish(std::string measured) {
  Outcome outcome = outcome_of(cluster, service);
  outcome.measured = std::move(measured);
  return outcome;
}

}  // namespace vigie::sim
