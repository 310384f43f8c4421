// One of everything, with a different value in every field, so that a field that is forgotten or
// crossed with another shows in a round trip.
#pragma once

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "messages/codec/peer_codec.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::samples {

inline OrderKey order_key() { return {{71}, "AUTH&1.2.3&ISO", "ORD-0042"}; }
inline ExamRef exam_ref() { return {{(3ull << 44) | 99}, order_key()}; }

inline Request request() {
  Request r;
  r.key = order_key();
  r.establishment = {812};
  r.modality = Modality::ct;
  r.region = Region::head;
  r.side = Side::left;
  r.age_class = AgeClass::child;
  r.asked = Urgency::p1;
  r.flags = ExamFlag::identity_provisional | ExamFlag::bad_charset;
  r.procedure = "ACQK001^TDM du crâne^CCAM";
  r.accessions = {"A1", "A22"};
  r.studies = {"1.2.250.1", "1.2.250.2"};
  r.priors = {"1.2.250.9"};
  r.patient_key = {0x1122334455667788, 0x99aabbccddeeff00};
  r.callback_phone = "0492000000";
  r.sealed = std::string("PID|1||\xe9\x00\xff", 10);
  r.protocol = "AVC-TDM v3";
  r.images_complete = true;
  r.images = 1812;
  return r;
}

inline PublicKey public_key(std::uint8_t from) {
  PublicKey key;
  for (std::size_t i = 0; i < key.size(); ++i) key[i] = static_cast<std::uint8_t>(from + i);
  return key;
}

inline Directory directory() {
  Directory d;
  d.version = 7;
  d.federation = "vigie-demo";
  d.sites = {{{1}, "lyon", "LYS", {11}, 4, "0472", public_key(1), true, {}, {}, 0, 0},
             {{2}, "gap", "GAP", {12}, 1, "0492", public_key(9), false, {}, {}, 0, 0}};
  d.sites[1].enrolled = {{"gap-1", PostKind::home}};
  d.sites[1].display_name = "Gap";
  d.groups = {{{5}, "nuit", {{1}, {2}}, {{812}}}};
  Agreement a;
  a.name = "gap-nuit";
  a.establishments = {{812}, {813}};
  a.modalities.add(Modality::ct);
  a.bands.add(Band::deep_night);
  a.group = {5};
  a.overflow = {6};
  a.regulation = Regulation::after;
  a.from = {1'767'225'600'000};
  a.until = {1'798'761'600'000};
  a.requester = {"directeur du CH", {1'767'000'000'000}, "sha256:12"};
  a.provider = {"garde", {1'767'100'000'000}, "sha256:34"};
  a.entities = {{71}};
  a.areas = {{12}};
  a.kind = AgreementKind::pool;
  a.legal_basis = "CSP L. 6146-2";
  a.pool_min = 3;
  a.after = {"gap-jour"};
  a.quota = 30;
  a.targets = {10_min, 21_min, 46_min, 0_ms};
  a.readers_min = 4;
  d.agreements = {a};
  d.entities = {{{71}, "CH des Alpes", EntityKind::public_}};
  d.areas = {{{11}, "ARA", AreaKind::region, {}}, {{12}, "Hautes-Alpes", AreaKind::ght, {11}}};
  d.calendars = {{{3},
                  "gap",
                  "Europe/Paris",
                  {"france", "12-26"},
                  18_h + 30_min,
                  8_h,
                  {{{1'767'225'600'000}, Band::deep_night}, {{1'767'250'800'000}, Band::holiday}},
                  {1'767'300'000'000}}};
  d.establishments = {{{812},
                       "CH GAP",
                       {71},
                       "050000116",
                       {12},
                       {3},
                       {{2}, {1}},
                       "0492",
                       {{"Timone", "0491", 45, true}},
                       {"gap-ris", "gap-pacs"},
                       {},
                       true}};
  d.establishments[0].authorised.add(Modality::ct);
  d.establishments[0].viewer = "https://pacs.gap/view?study={study}";
  d.establishments[0].wado_root = "https://pacs.gap/dicom-web";
  d.establishments[0].ae_title = "GAP_PACS";
  d.establishments[0].display_name = "Centre hospitalier de Gap";
  d.establishments[0].address = "05000 Gap";
  d.establishments[0].images_from_pacs = true;
  Person p{{31}, "Dr A", "10001234567", {}, {1}, {812}, {}, {}, {813}, {}};
  p.roles.add(Role::reader);
  p.privileges = {{Set<Modality>::of(Modality::mr),
                   Set<Region>::of(Region::spine),
                   Set<AgeClass>::of(AgeClass::child),
                   PrivilegeStatus::supervised,
                   {1'798'761'600'000}}};
  p.qualifications = {{Role::regulator, {1'767'225'600'000}, {1'798'761'600'000}, "formation"}};
  p.skills.add(Skill::neuro);
  p.area = {11};
  p.home_hours = 39;
  d.people = {p};
  d.keys = {{{41},
             public_key(77),
             {31},
             {2},
             true,
             true,
             {1'767'225'600'000},
             {1'798'761'600'000},
             Role::auditor}};
  d.rules.need_to_know = d.rules.second_factor = true;
  d.rules.keep_closed = 90;
  d.protocols = {{"AVC v3", "AVC", Modality::ct, Region::head, Skill::neuro, 17, true, 90_s, true}};
  std::int64_t ms = 1001;
  for (Millis* rule : {&d.rules.offer_timeout,
                       &d.rules.offer_timeout_p0,
                       &d.rules.claim_lease,
                       &d.rules.relax_any,
                       &d.rules.relax_overflow,
                       &d.rules.target_p0,
                       &d.rules.target_p1,
                       &d.rules.target_p2,
                       &d.rules.target_p3,
                       &d.rules.info_reminder,
                       &d.rules.no_images,
                       &d.rules.images_stalled,
                       &d.rules.delivery_owner_timeout,
                       &d.rules.close_after,
                       &d.rules.bundle,
                       &d.rules.agreement_grace,
                       &d.rules.protocol_ack,
                       &d.rules.cancel_answer,
                       &d.rules.hold_reminder,
                       &d.rules.reserve,
                       &d.rules.preliminary_reminder,
                       &d.rules.critical_ack,
                       &d.rules.undelivered,
                       &d.rules.undelivered_call,
                       &d.rules.task,
                       &d.rules.duty_succession,
                       &d.rules.overflow_open,
                       &d.rules.overflow_close,
                       &d.rules.no_show}) {
    *rule = Millis{ms++};
  }
  d.engines = {{"aidoc", 12, {{"hémorragie", Urgency::p1}, {"fracture", Urgency::p2}}}};
  d.roster = {{{31}, {2}, {1'767'225'600'000}, {1'767'268'800'000}}};
  return d;
}

inline Epoch epoch() { return {17, 4711}; }

/// Every alternative of Command, in its order.
inline std::vector<Command> commands() {
  const ExamId exam{(1ull << 44) | 5};
  return {
      UnknownCommand{4097},
      Attach{{0xabcdef}, {3}, {31}, Role::reader, {2}, "poste 3", AcceptMode::automatic},
      Detach{},
      Submit{{request(), request()}, "MSG-1", {{3}, {}}},
      Amend{request(), "MSG-2"},
      Cancel{exam_ref(), "doublon"},
      Claim{exam},
      ReleaseClaim{exam},
      AskInfo{exam, "sous anticoagulants ?"},
      ProvideInfo{exam_ref(), "apixaban \xe9"},
      Accept{exam, "R1", "AVC-TDM v3", Urgency::p0, Modality::mr, Region::spine, "sans injection"},
      Refuse{exam, "échographie", true},
      AcquisitionStarted{exam_ref()},
      ImagesProgress{exam_ref(), 12, 1812},
      AcquisitionComplete{exam_ref(), {"A1"}, {"1.2", "1.3"}, 1812, true, "PDL 850 mGy.cm"},
      SetReader{ReaderMode::rest, AcceptMode::automatic},
      AcceptOffer{exam, epoch()},
      DeclineOffer{exam, epoch(), DeclineReason::conflict},
      Release{exam, epoch(), "appel"},
      Preliminary{exam, epoch(), {91}, "pas d'h\xe9morragie", {}, 0, {5, true, false}},
      Sign{exam, epoch(), {92}, "Compte rendu", "HSA", 0, {}, {}, {6, false, true}},
      SettleLate{exam, {93}, true},
      DeliveryResult{exam, {2}, 3, DeliveryOutcome::failed, "AE 204"},
      ExpireSession{{0xabcdef}, {3}},
      SiteContact{{2}, {8}, true},
      Tick{true},
      Checkpoint{{9000}, {1, 2}},
      ClockCorrection{Millis{-250}},
      SetLevel{{2}},
      ApplyDirectory{directory()},
      ChangeSite{SiteChange::add,
                 {{},
                  "nantes",
                  "NTE",
                  {13},
                  2,
                  "+33 2",
                  PublicKey{1, 2, 3},
                  false,
                  "10.0.0.4:7100",
                  Membership::voter,
                  7,
                  -5}},
      ReviseProtocol{exam,
                     "AVC-TDM v4",
                     "claustrophobe",
                     "prémédication",
                     0,
                     {CheckAnswer::yes, CheckAnswer::no, {}, CheckAnswer::unknown}},
      AckProtocol{exam_ref(), 2},
      SetUrgency{exam_ref(), Urgency::p1, "s'aggrave"},
      Hold{exam, "attente du bloc"},
      Resume{exam},
      Suspend{exam, epoch()},
      WantImages{exam, epoch(), "temps tardif"},
      TakeOver{exam, "injoignable"},
      Direct{exam, {31}, "connaît le patient"},
      Pin{exam, true, "bloc prêt"},
      AnswerCancel{exam, true, "doublon"},
      TellResult{exam, "urgentiste", "hémorragie"},
      ReviseReport{
          exam, {94}, ReportKind::correction, "côté droit \xe9", {}, false, 0, {}, {7, true, true}},
      AckCritical{exam_ref(), LogIndex{41}},
      CloseTask{exam, TaskKind::critical_result, "appelé"},
      LinkOrder{exam, order_key()},
      AskRead{exam, Purpose::recourse, Skill::neuro, Region::head, {31}, true, "anévrisme ?"},
      TakeDuty{7, {32}, {exam, {6}}},
      OfferDuty{7, {32}},
      HandOver{exam_ref(), true, "lu ici"},
      AddFinding{exam_ref(), "aidoc", "3.1", "hémorragie"},
      SetSite{{2}, 3, true, "console en panne"},
      SetAway{{31}, "appelé au bloc"},
      SetShift{directory().roster[0], {{32}, {1}, {1000}, {2000}}, "échange"},
      Bypass{exam, "choc hémorragique"},
      Reopen{exam, "avis du confrère", std::string("\xff\x00", 2)},
      FileReport{{31}, {5000}, Sign{exam, {0, 7}, {99}, "Conclusion : normal.", "AVC"}, 0, 300},
      ReaderContact{{71}, {2}, true},
      RotateKey{{41}, {7, 0, 9}, {1'767'225'600'000}},
      AckChange{exam_ref(), Modality::mr, Side::right, "IRM^Genou^L"},
      ResendReport{exam, {2}, "non reçu", std::string("\xff\x00", 2)},
      SkipExamNumbers{987'654'321},
      ChangeKey{{7, 0, 9}, {31}, UtcTime{60'000}, {1'767'225'600'000}, true, true, Role::board},
      MoveSite{"lyon", "[2001:db8::1]:7401"},
      WitnessAudit{{2}, 77, {9, 8, 7}, 0xfeedface},
      Forget{{9001}, 90, {{5}, {6}}, {812}, {9002}, "demande 12", {{1, 2}, {3, 4}}},
      StoreAccount{{7, 0, 9}, {9003}, std::string("\xff\x00", 2)},
      PostMessage{exam, {0xfeedface}, Role::reader, "créatinine à 180"},
      ReadMessages{exam, {0xfeedface}},
      NoteStudy{{812},
                "1.2.3",
                "A1",
                "un",
                "deux",
                {1, 2},
                StudyState::prior,
                24,
                Modality::ct,
                "20260301",
                "crâne",
                {9004},
                exam},
      SettleStudy{exam, {812}, "1.2.3", StudyAction::dismiss, "fantôme"},
      NoteFinding{{812}, "A1", "1.2.3", "un", "aidoc", "3.1", "hémorragie", Verdict::unknown, "?"},
      FoundLocalRoom{1'767'225'600'000, directory(), {1, 2}, {-250}, 77},
      ReadHere{exam, "AVC en cours", std::string("\xff\x00", 2)},
      MoveExams{{exam, {6}}},
      ImportExams{{std::string("\xff\x00", 2), "deux"}},
      RemoveExams{{{exam, {1, 2}}}, {{99}}},
      NoteRefusedMessage{exam, "annulation refusée"},
      PublishRoster{7, {0, 3}, directory().roster},
      SetObjection{{1, 2}, false, "demande 12"},
      Batch{{{Cancel{{ExamId{7}, {}}, "erreur"}, false, true}, {Resume{ExamId{8}}, true, false}},
            {{{{}, {LegalEntityId{1}, "RIS", "A1"}}, {3, 4}, true, "88123"}},
            {5, 6}},
      Remember{{{812}, MemoKind::patient, {1, 2}}, {"un", "deux"}, "texte"},
      NoteRefusedOrder{{812}, 1, 2, "ris", "M1", "A1", "MSH-10 manquant"},
      ClearRefusedOrders{{812}, 1, {9004}},
      RetirePerson{{2015}},
      ConfirmResend{{301}, {9004}},
      AcceptInvitation{{1, 2}, {3, 4}},
      RecordDose{{{77}, {}}, "PDL 850 mGy.cm"},
      NotifySender{exam, "gap-ris"},
      NoteLinks{{{"gap-ris",
                  {EstablishmentId{3}},
                  true,
                  {{1}, {2}, LinkFault::silent, {3}, true},
                  {{4}, {5}, LinkFault::refusing, {6}, true}}}},
      AmendClosed{exam, {request(), "MSG-3"}, "record", {9}},
      AckReport{exam_ref(), {2}},
      AckInstructions{exam_ref(), 3, true},
      RecordCall{exam, "manipulateur", 3},
      DeferWait{exam, "scan", 20, "scanner occupé"},
      ConfirmReport{exam, 3},
  };
}

inline Proposal proposal(Command command) {
  return {{41}, {2}, 77, {0xabcdef}, {3}, {12}, 0xfeedface, std::move(command)};
}

inline ClientRequest client_request(Command command) {
  return {{0xabcdef}, {3}, {12}, {8999}, std::move(command), 0};
}

inline std::vector<ClientMessage> client_messages() {
  return {Hello{"vigie-demo", 1, 2, "vigie 0.1", 77},
          client_request(Claim{{5}}),
          Renew{{0xabcdef}, {3}, 123456789},
          Subscribe{4, Desk::regulator, {0xabcdef}, {8000}, {31}},
          Query{6, QueryKind::why, "LYS-7K2Q", {8999}, true, Errc::ok, "avis", {31}},
          UploadPart{77, 300'000, 16'384, std::string("\xff\x00", 2)}};
}

inline ExamCard card() {
  ExamCard c;
  c.exam = {(1ull << 44) | 5};
  c.epoch = epoch();
  c.state = ExamState::offered;
  c.urgency = Urgency::p0;
  c.modality = Modality::mr;
  c.region = Region::limb;
  c.age_class = AgeClass::infant;
  c.flags = ExamFlag::partial;
  c.establishment = {812};
  c.placer_order = "ORD-0042";
  c.procedure = "proc";
  c.protocol = "AVC v3";
  c.studies = {"1.2", "1.3"};
  c.images = 44;
  c.received_at = {1001};
  c.ready_at = {1002};
  c.deadline = {1003};
  c.offered_until = {1004};
  c.callback_phone = "0492";
  c.sealed = "\xff\xfe sealed";
  c.parent = {77};
  c.purpose = Purpose::replacement;
  c.side = Side::left;
  c.instructions = "sans injection";
  c.priors = {"1.9"};
  c.answers = {"apixaban \xe9", "80"};
  return c;
}

inline Event event() {
  Event e;
  e.kind = EventKind::read_offered;
  e.urgency = Urgency::p1;
  e.state = ExamState::reading;
  e.index = {9001};
  e.at = {1'700'000'000'123};
  e.exam = {(1ull << 44) | 5};
  e.session = {0xabcdef};
  e.by = {31};
  e.site = {2};
  e.epoch = epoch();
  e.text = "AVC v3";
  e.card = std::make_shared<ExamCard>(card());
  return e;
}

inline bool same(const ExamCard& a, const ExamCard& b) {
  return a.exam == b.exam && a.epoch == b.epoch && a.state == b.state && a.urgency == b.urgency &&
         a.modality == b.modality && a.region == b.region && a.age_class == b.age_class &&
         a.flags == b.flags && a.establishment == b.establishment &&
         a.placer_order == b.placer_order && a.procedure == b.procedure &&
         a.protocol == b.protocol && a.studies == b.studies && a.images == b.images &&
         a.received_at == b.received_at && a.ready_at == b.ready_at && a.deadline == b.deadline &&
         a.offered_until == b.offered_until && a.callback_phone == b.callback_phone &&
         a.sealed == b.sealed && a.parent == b.parent && a.purpose == b.purpose &&
         a.priors == b.priors && a.answers == b.answers;
}

inline bool same(const Event& a, const Event& b) {
  const bool cards = a.card && b.card ? same(*a.card, *b.card) : !a.card && !b.card;
  return cards && a.kind == b.kind && a.urgency == b.urgency && a.state == b.state &&
         a.index == b.index && a.at == b.at && a.exam == b.exam && a.session == b.session &&
         a.by == b.by && a.site == b.site && a.epoch == b.epoch && a.text == b.text;
}

inline Answer answer() {
  return {Errc::retry_from, {12},        {9001}, {55}, epoch(), {0xabcdef}, {3}, {13}, true,
          "Timone 0491",    {{55}, {56}}};
}

inline Welcome welcome() {
  return {"vigie-demo",
          1,
          {2},
          {3},
          "lyon",
          {11, 12},
          {4},
          NodeMode::island,
          {9001},
          {41},
          {31},
          true,
          {{"lyon", {PublicKey{1}, PublicKey{2}}}, {"nice", {}}},
          Role::board,
          {60'000},
          {11}};
}

inline std::vector<NodeMessage> node_messages() {
  Answer refusal = answer();
  refusal.reason = {Why::field_bad, {"side"}};
  return {welcome(),
          ClientAnswer{{0xabcdef}, {3}, refusal},
          RenewAck{{0xabcdef}, {3}, 99, Millis{60000}, Errc::superseded},
          Cover{4, {8999}, {9001}, {event(), Event{}}},
          Gap{5, {1}, {9001}, {event()}, ReaderMode::away},
          QueryReply{6, Errc::not_found, {9001}, false, "{}"},
          Complaint{Errc::wrong_version, "versionMin 3"},
          CentreNews{true, {1001}, {LocalState::open, 77, {1002}, {1003}}},
          UploadAck{77, Errc::busy, 16'384}};
}

inline codec::PeerFrame peer_frame() {
  namespace r = replica;
  codec::PeerFrame f;
  f.header = {codec::federation_hash("vigie-demo"),
              {21, 22},
              {5},
              NodeMode::connected,
              1,
              {3},
              {2},
              77,
              {{4}, {12}}};
  const std::vector<r::MessageBody> bodies = {
      r::VoteRequest{true, true, {100}, {7}},
      r::VoteAnswer{true, true},
      r::Append{{100},
                {7},
                {99},
                {{{101}, {8}, EntryKind::noop, {}},
                 {{102}, {8}, EntryKind::command, Payload(std::string("\0payload\xff", 9))},
                 {{103}, {9}, EntryKind::configuration, Payload("members"), 0xc0ffee}}},
      r::AppendAnswer{true, {103}, {50}, {6}, {102}, true},
      r::Heartbeat{{103}, 77},
      r::HeartbeatAnswer{78, true},
      r::SnapshotChunk{{{90}, {7}, {31, 32}, 300'000}, 1, Payload(std::string(1000, 's'))},
      r::SnapshotAnswer{{90}, 2},
      r::TimeoutNow{},
  };
  std::uint64_t term = 9;
  for (const r::MessageBody& body : bodies) f.raft.push_back({{3}, {term++}, body});
  f.proposals = {codec::encode_proposal(proposal(Claim{{5}})), "anything"};
  f.renewals = {{{0xabc}, {2}, 123, {2}}, {{0xabd}, {3}, 124, {1}}};
  f.renewal_acks = {{{0xabc}, {2}, 123, Millis{60000}, Errc::no_session}};
  f.status =
      codec::SiteStatus{7,       3,     {102}, {103},        {9},  {41, 42}, true, 5,      6,
                        "0.1.0", false, true,  {{8}, {101}}, true, {77},     true, {1700}, true};
  f.archive_wish = codec::ArchiveWish{{900}, {800}, {7}, 11};
  f.archive_chunk = codec::ArchiveChunk{
      {{901}, {801}, {8}, 12}, true, true, {{{801}, {8}, 100, "rest"}, {{802}, {9}, 3, "all"}}};
  f.header.transport = transport::version;
  f.proposal_checksums = {11, 12};
  f.status->service_problem = 2;
  f.status->via = {3};
  f.status->erased = {99};
  f.status->hears_you = true;
  f.status->slowed_keys = {{7}};
  f.status->slowed_hospitals = {{8}, {9}};
  for (std::uint16_t site = 1; site <= limits::sites_count; ++site) {
    f.status->reaches.push_back({site});
    f.status->services.push_back({{site}, 3, {2}});
  }
  f.flow = transport::Flow{1, 2, 3, 4, 5, 6, true, true, {{7, 8}, {9, 10}, {11, 12}, {13, 14}}};
  f.piece = transport::Piece{transport::Lane::archive, {15, 16}, 170, 14, "piece"};
  f.relayed = transport::Relayed{{2}, {3}, "frame"};
  f.reads = {51, 52};
  f.read_states = {{53, {54}}};
  return f;
}

/// `frame` with up to six random changes.
inline std::string mutated(std::string frame, std::mt19937_64& random) {
  const auto below = [&random](std::size_t n) { return static_cast<std::size_t>(random() % n); };
  for (std::size_t changes = 1 + below(6); changes > 0; --changes) {
    const std::size_t at = below(frame.size());
    switch (below(4)) {
      case 0:
        frame[at] = static_cast<char>(random());
        break;
      case 1:
        frame[at] = static_cast<char>(frame[at] ^ (1 << below(8)));
        break;
      case 2:  // a word over another: pointers that point elsewhere
        frame.replace(at / 8 * 8, 8, frame.substr(below(frame.size()) / 8 * 8, 8));
        break;
      default:
        frame.resize(std::max<std::size_t>(8, at / 8 * 8));
    }
  }
  return frame;
}

}  // namespace vigie::samples
