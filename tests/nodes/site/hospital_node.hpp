// The node of node.hpp with one hospital, a regulator, and a key that may open all their sessions.
#pragma once

#include "tests/nodes/site/node.hpp"

namespace vigie::site {

class HospitalNode : public Node {
 protected:
  static constexpr PersonId requester_id{901}, regulator_id{902};

  HospitalNode() {
    directory_.people.front().skills.add(Skill::general);
    add_person(requester_id, "system", Role::requester);
    Person& regulator = add_person(regulator_id, "remi", Role::regulator);
    regulator.rpps = "10101010102";
    regulator.qualifications.push_back({Role::regulator, UtcTime{1'577'836'800'000}});
    Key key;
    key.id = {1901};
    key.key = concentrator_.public_key;
    key.person = requester_id;
    key.concentrator = true;
    directory_.keys.push_back(key);
    add_hospital();
    write_directory();
  }

  settings::FeedSettings& add_feed(std::string name, settings::Endpoint listen) {
    settings::FeedSettings& feed = settings_.feeds.emplace_back();
    feed.name = std::move(name);
    feed.establishments = {"ch-gap"};
    feed.listen = std::move(listen);
    return feed;
  }

  link::KeyPair concentrator_ = link::make_key_pair();

 private:
  Person& add_person(PersonId id, std::string name, Role role) {
    Person& person = directory_.people.emplace_back();
    person.id = id;
    person.name = std::move(name);
    person.roles.add(role);
    person.site = settings_.id;
    return person;
  }

  void add_hospital() {
    directory_.groups.push_back({{1}, "all", {settings_.id}, {}});
    directory_.entities.push_back({{1}, "ch-gap", {}});
    Establishment& hospital = directory_.establishments.emplace_back();
    hospital.id = {1};
    hospital.name = "ch-gap";
    hospital.legal_entity = {1};
    hospital.doors = {settings_.id};
    hospital.recipients = {"ris"};
    Agreement& agreement = directory_.agreements.emplace_back();
    agreement.name = "all";
    agreement.modalities.add(Modality::ct);
    agreement.group = {1};
    agreement.regulation = Regulation::none;
    agreement.requester = agreement.provider = {"signed", {}, {}};
    Protocol& protocol = directory_.protocols.emplace_back();
    protocol.code = "CT v1";
    protocol.name = "CT";
    protocol.modality = Modality::ct;
  }
};

}  // namespace vigie::site
