// A centre that is cut off works alone.
#include "tests/scenarios/runner/command.hpp"

namespace vigie::scenarios {
namespace {

/// A second reading of a shared exam, from its copy to the signature. Each step takes a second.
void read_here(Stage& stage, const Values& v) {
  const SiteId site = screen_of(stage, v[0], Role::reader).caller().door();
  if (!stage.centre(site).local_host()) throw Misunderstood(v[0] + "'s centre does not work alone");
  sim::Caller& caller = stage.log_in_locally(person_of(stage, v[0], Role::reader), site);
  const auto send = [&](Command command) {
    stage.run(1 * sim::second);
    caller.send(std::move(command), [&stage, name = v[0]](const Answer& answer) {
      if (!answer.text.empty()) stage.trace().say(name + " is told: " + answer.text);
    });
  };
  send(ReadHere{exam_of(stage, v[1]), "the hospital cannot wait"});
  send(SetReader{ReaderMode::free, AcceptMode::automatic});
  send(SetReader{ReaderMode::off, AcceptMode::manual});
  const client::Session& session = caller.session();
  if (!session.exam()) throw Misunderstood(v[0] + " was not given " + v[1]);
  send(Sign{session.exam(), session.epoch(), {session.exam().value}, v[2]});
}

}  // namespace

const std::vector<Verb>& local_verbs() {
  static const std::vector<Verb> verbs = {
      {"CENTRE may work alone", "Restarts its node with a local room; the others have none.",
       [](Stage& s, const Values& v) { s.allow_local_room(centre_of(s, v[0])); }},
      {"READER confirms working alone", "After a minute without service.",
       [](Stage& s, const Values& v) {
         screen_of(s, v[0], Role::reader).caller().confirm_working_alone();
       }},
      {"READER reads EXAM locally TEXT", "Copies it into the local room, and signs that report.",
       read_here},
  };
  return verbs;
}

}  // namespace vigie::scenarios
