// vigie submit: a request from flags, or those of an HL7 v2 file, as a requester (or his centre's
// gateway).
#include <CLI/CLI.hpp>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "nodes/hospital/intake/client_orders.hpp"
#include "nodes/vigie/admin/hl7_file.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/request.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {
namespace {

struct SubmitFlags : RequestFlags {
  std::string establishment, message, person, door;
  bool takes_desk = false;
  std::string hl7, feeds, feed;
  bool explains = false;
};

/// Is it somebody of that hospital, or who takes the call, or a centre's own system?
bool may_speak(const Place& who, const SubmitFlags& flags, const Establishment& establishment) {
  const Role role = who.client.role;
  if (role == Role::gateway) return true;
  if (role == Role::assistant || role == Role::regulator) return flags.phoned;
  const Person* person = who.directory ? who.directory->person(who.client.person) : nullptr;
  const bool is_hospital = role == Role::requester || role == Role::technologist;
  return is_hospital && person &&
         (!person->establishment || person->establishment == establishment.id);
}

/// Who hands in: whom the command line names, or whose client file it is; else the hospital's
/// requester, else its gateway, else the gateway of its home centre.
/// @errors unauthorised: the client file is of somebody who does not speak for the hospital.
Result<Place> sender(const Globals& globals, const SubmitFlags& flags, const Directory& directory,
                     const Establishment& establishment) {
  auto who = who_acts(globals, flags.person, flags.phoned ? Role::assistant : Role::requester);
  if (!who) return who.error();
  if (*who) {
    const bool may = !flags.person.empty() || may_speak(**who, flags, establishment);
    if (may) return std::move(**who);
    return Error{Errc::unauthorised,
                 (*who)->name + " may not submit orders for " + establishment.name};
  }
  if (flags.phoned) {
    auto assistants = places_with(globals, Role::assistant);
    if (!assistants) return assistants.error();
    return std::move(assistants->front());
  }
  const auto requesters = places_with(globals, Role::requester);
  if (requesters) {
    for (const Place& place : *requesters) {
      const Person* p = place.directory ? place.directory->person(place.client.person) : nullptr;
      if (p && p->establishment == establishment.id) return place;
    }
  }
  for (const Person& person : directory.people) {
    if (person.establishment != establishment.id || !person.roles.contains(Role::gateway)) continue;
    auto place = place_of(globals, std::to_string(person.id.value));
    if (place && place->client.person == person.id) return place;
  }
  auto gateways = concentrators(globals);
  if (!gateways) return gateways.error();
  for (Place& place : *gateways) {
    if (place.site_id(place.client.site) == establishment.doors.front()) return std::move(place);
  }
  return std::move(gateways->front());
}

/// The door of choice first, the others after it.
Result<void> prefer_door(Place& place, const std::string& door) {
  auto& centres = place.client.centres;
  const auto at = std::find_if(centres.begin(), centres.end(),
                               [&](const settings::Centre& c) { return c.site == door; });
  if (at == centres.end()) {
    return Error{Errc::bad_value, "--door " + door + ": no such centre in " + place.file.string()};
  }
  std::rotate(centres.begin(), at, at + 1);
  return {};
}

/// Those who hand in, each connected and attached at the first need.
class Senders {
 public:
  Senders(const Globals& globals, const SubmitFlags& flags, const Directory& directory)
      : globals_(globals), flags_(flags), directory_(std::make_shared<Directory>(directory)) {}
  Senders(const Senders&) = delete;
  Senders& operator=(const Senders&) = delete;
  ~Senders() {  // the leases would end the sessions all the same
    for (auto& [file, one] : open_) (void)cli::send(globals_, *one.client, *one.session, Detach{});
  }

  struct Sent {
    Answer answer;
    std::string door;
  };
  /// @return one for each request.
  Result<std::vector<Sent>> send(const Establishment& establishment, const Submit& submit) {
    if (!file_of_.contains(establishment.id)) {
      auto place = sender(globals_, flags_, *directory_, establishment);
      if (!place) return place.error();
      const std::string file = place->file.string();
      if (!open_.contains(file)) {
        if (const auto opened = open(std::move(*place)); !opened) return opened.error();
      }
      file_of_[establishment.id] = file;
    }
    Open& one = open_.at(file_of_.at(establishment.id));
    const auto answers = carry_out(one, submit);
    if (!answers) return answers.error();
    std::vector<Sent> sent;
    for (const Answer& answer : *answers)
      sent.push_back({answer, one.client->site_of(answer.exam)});
    return sent;
  }

 private:
  struct Open {
    std::unique_ptr<client::Client> client;
    client::Session* session = nullptr;
  };
  Result<std::vector<Answer>> carry_out(Open& by, const Submit& submit) const {
    Result<std::vector<Answer>> result = std::vector<Answer>();
    hospital::ClientPorts ports;
    ports.ask = [&](QueryKind kind, const std::string& argument, const auto& then) {
      const auto json = ask(globals_, *by.client, kind, argument);
      QueryReply reply;
      reply.code = json ? Errc::ok : json.error().code;
      if (json) reply.json = json->dump();
      then(reply);
    };
    ports.send = [&](const Command& command, const auto& then) {
      const auto answer = cli::send(globals_, *by.client, *by.session, command);
      if (answer) return then(*answer);
      result = answer.error();
    };
    hospital::send_orders(std::move(ports), submit, directory_, utc_now(),
                          [&](const auto& answers) { result = answers; });
    return result;
  }
  Result<void> open(Place place) {
    if (!flags_.door.empty()) {
      if (const auto fine = prefer_door(place, flags_.door); !fine) return fine;
    }
    auto client = connect(globals_, place);
    if (!client) return client.error();
    if (flags_.phoned && !flags_.takes_desk) {
      const auto free = check_no_desk(globals_, **client, place, place.client.role);
      if (!free) return free;
    }
    const auto session = attach(globals_, **client, {place.client.person, place.client.role});
    if (!session) return session.error();
    open_.emplace(place.file.string(), Open{std::move(*client), *session});
    return {};
  }

  const Globals& globals_;
  const SubmitFlags& flags_;
  std::shared_ptr<const Directory> directory_;
  std::map<std::string, Open> open_;  ///< by client file
  std::map<EstablishmentId, std::string> file_of_;
};

/// What became of a request: keys that only a file needs come first.
void tell_answer(const Globals& globals, const Place& place, Json row, Modality modality,
                 const Senders::Sent& sent) {
  const Answer& answer = sent.answer;
  const bool done = answer.code == Errc::ok;
  const std::string number = answer.exam ? place.exam(answer.exam) : std::string();
  std::string text = row.is_null() ? std::string() : row.value("order", "") + ": ";
  const std::string note = modality == Modality::us ? "; ultrasound is not read remotely: " : "; ";
  text += done ? number + (answer.duplicate ? " (already known)" : "") + " at index " +
                     std::to_string(answer.index.value) +
                     (answer.text.empty() ? "" : note + answer.text)
               : "refused: " + std::string(errc_info(answer.code).text) + ' ' + answer.text;
  row.update({{"exam", number},
              {"index", answer.index.value},
              {"ack", done ? "replicated" : "refused"},
              {"duplicate", answer.duplicate},
              {"code", errc_name(answer.code)},
              {"text", answer.text},
              {"door", sent.door}});
  tell(globals, row, text);
}

/// A message that was not sent: it would be refused by the door too.
int tell_refusal(const Globals& globals, const std::string& message_id, const Error& error) {
  tell(globals,
       {{"message", message_id},
        {"order", ""},
        {"exam", ""},
        {"index", 0},
        {"ack", "refused"},
        {"duplicate", false},
        {"code", errc_name(error.code)},
        {"text", error.what},
        {"door", ""}},
       "message " + message_id + ": refused: " + error.what);
  return exit_code(error.code);
}

/// The hospital that the command line names; nullptr: none, and a file's messages do.
Result<const Establishment*> named(const Place& here, const SubmitFlags& flags) {
  std::string name = flags.establishment;
  const Person* person = here.directory->person(here.client.person);
  if (name.empty() && person && person->establishment) {
    return here.directory->establishment(person->establishment);
  }
  if (name.empty()) return nullptr;
  std::string all;
  for (const Establishment& e : here.directory->establishments) {
    if (e.name == name || e.finess == name || slug(e.name) == slug(name)) return &e;
    all += (all.empty() ? "" : ", ") + e.name;
  }
  return Error{Errc::unknown_establishment,
               "--establishment " + name + ": not in the directory, which has: " + all};
}

int submit_flags(const Globals& globals, const SubmitFlags& flags, const Place& here,
                 const Establishment& establishment) {
  auto request = request_of(flags, establishment);
  if (!request) return complain(request.error());
  if (!request->protocol.empty()) {
    const Protocol* protocol = protocol_named(*here.directory, request->protocol);
    if (!protocol) {
      return complain({Errc::unknown_protocol,
                       "--protocol " + request->protocol + ": not in the directory's catalogue"});
    }
    request->protocol = protocol->code;
  }
  Senders senders(globals, flags, *here.directory);
  const std::string message = flags.message.empty() ? "cli-" + flags.order : flags.message;
  const auto sent = senders.send(establishment, Submit{{*request}, message});
  if (!sent) return complain(sent.error());
  const Errc code = sent->front().answer.code;
  tell_answer(globals, here, {}, request->modality, sent->front());
  const bool is_lower = request->asked == Urgency::p0 && request->protocol.empty();
  if (is_lower && code == Errc::ok) {
    std::cerr
        << "vigie: p0 was recorded as p1; only a regulator or a vital protocol can make it p0\n";
  }
  return exit_code(code);
}

/// Prints whether each populated field is mapped, administrative or shown as other information.
/// @return the same as JSON.
Json write_outcomes(std::ostream& out, const std::vector<hl7::ExplainedField>& fields) {
  Json outcomes = Json::array();
  std::vector<std::vector<std::string>> rows = {{"PLACE", "OUTCOME", "AS", "VALUE"}};
  for (const auto& [place, outcome, target, value] : fields) {
    outcomes.push_back(
        {{"place", place}, {"outcome", outcome}, {"target", target}, {"value", value}});
    const std::string shown_as = outcome == "administrative" ? "-" : on_one_line(target);
    rows.push_back({place, std::string(outcome), shown_as, on_one_line(value)});
  }
  if (!fields.empty()) write_table(out << '\n', rows);
  return outcomes;
}

/// Which field of the message gave which value, and what `submit` would do with it.
void tell_explained(const Globals& globals, const std::string& message, const Explained& explained,
                    const Result<Hl7Request>& request) {
  Json fields = Json::array();
  std::vector<std::vector<std::string>> rows = {{"FIELD", "FROM", "VALUE"}};
  for (const auto& [field, source, value] : explained.fields) {
    fields.push_back({{"field", field}, {"source", source}, {"value", value}});
    rows.push_back({field, source, on_one_line(value)});
  }
  const std::string id = message_id_of(message);
  const std::string text = request ? std::string() : request.error().what;
  std::ostringstream out;
  out << "message " << on_one_line(id) << " over " << explained.feed << ": "
      << (request ? "a new request" : "would not be submitted: " + text) << "\n";
  write_table(out, rows);
  Json outcomes = write_outcomes(out, explained.outcomes);
  tell(globals,
       {{"message", id},
        {"feed", explained.feed},
        {"code", errc_name(request ? Errc::ok : request.error().code)},
        {"text", text},
        {"fields", std::move(fields)},
        {"outcomes", std::move(outcomes)}},
       out.str());
}

/// Message by message, as a feed: one that is refused does not keep back those after it.
int submit_file(const Globals& globals, const SubmitFlags& flags, const Place& here,
                const Establishment* establishment) {
  const auto file = read_hl7_file(flags.hl7);
  if (!file) return complain(file.error());
  const auto feeds = feeds_for(here, {flags.feeds, flags.feed, establishment});
  if (!feeds) return complain(feeds.error());
  Senders senders(globals, flags, *here.directory);
  int code = Exit::ok;
  const auto note = [&](int one) { code = code == Exit::ok ? one : code; };
  for (const std::string& message : file->messages) {
    auto request = understand(message, *feeds, here.client.federation);
    if (flags.explains) {
      tell_explained(globals, message, explain(message, *feeds), request);
      note(request ? int{Exit::ok} : exit_code(request.error().code));
      continue;
    }
    if (!request) {
      note(tell_refusal(globals, message_id_of(message), request.error()));
      continue;
    }
    const auto requests = request->submit.requests;
    const Establishment* place = here.directory->establishment(requests.front().establishment);
    const auto sent = senders.send(*place, request->submit);
    if (!sent && sent.error().code == Errc::unauthorised) {
      note(tell_refusal(globals, message_id_of(message), sent.error()));
      continue;
    }
    if (!sent) return complain(sent.error());
    for (std::size_t i = 0; i < requests.size(); ++i) {
      tell_answer(globals, here,
                  {{"message", message_id_of(message)}, {"order", requests[i].key.number}},
                  requests[i].modality, sent->at(i));
      note(exit_code(sent->at(i).answer.code));
    }
  }
  if (file->left_out.empty()) return code;
  std::cerr << "vigie: " << flags.hl7 << ": not submitted: " << file->left_out << '\n';
  return code == Exit::ok ? int{refused} : code;
}

int submit(const Globals& globals, const SubmitFlags& flags) {
  const auto here = open_place_with_directory(globals);
  if (!here) return complain(here.error());
  if (!here->directory) {
    return complain({Errc::not_found, "no directory.toml beside " + here->file.string() +
                                          ": it is needed to identify the hospitals"});
  }
  const auto establishment = named(*here, flags);
  if (!establishment) return complain(establishment.error());
  if (!flags.hl7.empty()) return submit_file(globals, flags, *here, *establishment);
  return submit_flags(globals, flags, *here, **establishment);
}

/// What the options need of each other.
void check(const SubmitFlags& flags) {
  if (flags.hl7.empty() && flags.establishment.empty()) {
    throw CLI::RequiredError("--establishment (or --hl7 FILE)");
  }
  if (flags.hl7.empty() && flags.order.empty() && !flags.phoned) {
    throw CLI::RequiredError("--order (or --hl7 FILE)");
  }
  const bool reads_file = flags.explains || !(flags.feeds.empty() && flags.feed.empty());
  if (flags.hl7.empty() && reads_file) {
    throw CLI::RequiredError("--hl7 FILE with --feed, --feeds and --explain");
  }
}

}  // namespace

void add_submit(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "submit",
      "submit an order from options or from an HL7 v2 file\nPrints the exam's number once a quorum "
      "has stored it (exit 65: refused). An order with the number of an open exam is merged into "
      "that exam.");
  auto f = std::make_shared<SubmitFlags>();
  verb->add_option("--establishment,-e", f->establishment, "hospital: its name or FINESS number");
  auto* order = verb->add_option("--order,-o", f->order, "the hospital's order number (placer)");
  auto* hl7 =
      verb->add_option("--hl7", f->hl7,
                       "a file of HL7 v2 messages (ORM^O01, OMI^O23, OMG^O19) with new orders, "
                       "bare or in MLLP frames; they are read as the MLLP listener reads them");
  order->excludes(hl7);
  verb->add_option(
      "--feed", f->feed,
      "with --hl7: the [[feed]] to use (default: that of the hospital in the message)");
  verb->add_option("--feeds", f->feeds,
                   "with --hl7: the site.toml that has the [[feed]]s (default: "
                   "DIR/SITE/site.toml beside client.toml, else the directory's hospitals)");
  verb->add_flag("--explain", f->explains,
                 "with --hl7: send nothing; print which field of each message gave which value, "
                 "whether each field is mapped, administrative or shown as other information, and "
                 "why it would be refused");
  verb->add_option("--authority", f->authority,
                   "assigning authority of the order number (default: the feed)");
  verb->add_option("--modality", f->modality, "DICOM code: CT, MR, CR, DX...")
      ->capture_default_str();
  verb->add_option("--region", f->region, "head, chest, abdomen_pelvis, spine, limb...");
  verb->add_option(
          "--urgency", f->urgency,
          "p1, p2 or p3; p0 counts as p1 until a regulator or a vital protocol confirms it")
      ->capture_default_str();
  verb->add_option("--age", f->age, "age class")
      ->check(CLI::IsMember({"adult", "child", "infant"}))
      ->capture_default_str();
  verb->add_option("--patient", f->patient,
                   "the patient's number (IPP): the exam inherits their known hazards")
      ->excludes(hl7);
  verb->add_option("--name", f->name, "the patient's birth name")->excludes(hl7);
  verb->add_option("--given", f->given, "the patient's given name")->excludes(hl7);
  verb->add_option("--born", f->born, "the patient's birth date, such as 1959-04-03")
      ->excludes(hl7);
  f->accepts_code = true;
  verb->add_option("--procedure", f->procedure, "free text, or code^text^scheme");
  verb->add_option("--protocol", f->protocol,
                   "protocol to apply if the agreement requires no regulation");
  verb->add_option("--accession", f->accessions, "accession number (repeatable)");
  verb->add_option("--study", f->studies, "StudyInstanceUID (repeatable)");
  verb->add_option("--prior", f->priors,
                   "StudyInstanceUID of an earlier examination to compare with (repeatable)")
      ->excludes(hl7);
  verb->add_flag("--instead-of-ultrasound", f->instead_of_ultrasound,
                 "an ultrasound would have been the first choice, and cannot be done")
      ->excludes(hl7);
  verb->add_flag("--images-complete", f->images_complete,
                 "all images have arrived (ignored with --hl7)");
  verb->add_option("--images", f->images, "number of images");
  verb->add_option("--phone", f->phone, "call-back phone number");
  verb->add_flag("--phoned", f->phoned,
                 "record a request made by phone, as the regulators' assistant; the hospital's "
                 "order is linked to it later")
      ->excludes(hl7);
  verb->add_flag("--take", f->takes_desk,
                 "with --phoned: proceed even if the assistant has a console or screen open, which "
                 "then closes (in the console, use `appel` instead)");
  verb->add_option("--message-id", f->message,
                   "your reference for this message, stored with the exam");
  verb->add_option("--person", f->person,
                   "act as this person (default: the owner of the -C file; with DIR/client.toml, "
                   "the hospital's requester)");
  verb->add_option("--door", f->door, "centre to try first");
  verb->callback([&, f] {
    check(*f);
    code = submit(globals, *f);
  });
}

}  // namespace vigie::cli
