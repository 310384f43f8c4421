// What happens to sessions, centres and the directory in a frozen history (history.hpp).
#pragma once

#include "actors/core/room/rules/invitations.hpp"
#include "messages/types/node/mark_slot.hpp"
#include "tests/actors/core/room/rules/frozen/hospital_steps.hpp"

namespace vigie::room::test::frozen {

/// Varies the rules, and the settings of the hospital that sends most orders.
inline Directory varied(History& h, Directory d) {
  Establishment& hospital = *std::ranges::find(d.establishments, timone, &Establishment::id);
  hospital.images_from_pacs = h.one_in(2);
  hospital.protocol_ack = h.one_in(2);
  hospital.viewer = h.one_of({"", "https://pacs.example/{study}"});
  hospital.recipients = {"timone-ris", "timone-dpi"};
  hospital.recipients.resize(h.one_of({0u, 1u, 1u, 1u, 2u}));
  hospital.doors = {h.one_in(6) ? bordeaux : marseille, lyon};
  hospital.doors.resize(1 + h.below(2));
  d.rules.close_after = h.one_of({2_min, 20_min, 12_h});
  d.rules.overflow_open = h.one_of({0_ms, 10_min});
  d.agreements[0].quota = h.one_in(6) ? 3 : 0;
  d.calendars = {{}};
  d.calendars[0].id = hospital.calendar = {1};
  d.calendars[0].name = "timone";
  d.calendars[0].turns = {{begin - 1_h, Band::evening}, {begin + 2_h, Band::day}};
  d.calendars[0].until = begin + 24_h * 365;
  return d;
}

inline void change_session(History& h) {
  const PersonId who =
      h.one_in(4) ? h.one_of({p_regulator, p_technologist, p_head}) : h.any_reader();
  const Session* session = h.session_of(who);
  if (!session || h.one_in(6)) return h.log_in(who);
  h.send_one_of({{who, SetReader{h.up_to(ReaderMode::rest), h.up_to(AcceptMode::automatic)}},
                 {who, Detach{}},
                 {p_head, SetAway{who, h.any_reason()}},
                 {a_node, ExpireSession{session->id, session->incarnation}},
                 {a_node, ReaderContact{session->id, session->incarnation, h.one_in(2)}},
                 {a_node, SiteContact{h.any_site(), {1 + h.below(2)}, h.one_in(2)}},
                 {a_node, SiteContact{h.item_of(h.state().scalars().unreachable), {1}, true}}});
}

inline void organise_duty(History& h) {
  const Directory& d = h.state().directory();
  const std::uint32_t duty = h.state().scalars().duty.number;
  const UtcTime minute{h.now.value / 60'000 * 60'000};
  const Shift shift{h.any_reader(), h.any_site(), minute, minute + 10_min};
  const Millis offset = h.state().scalars().utc_offset;
  h.send_one_of(
      {{p_head, TakeDuty{duty, h.one_of({p_head_2, PersonId{}}), {}}},
       {p_head_2, TakeDuty{duty, p_head, {}}},
       {p_head, OfferDuty{duty, p_head_2}},
       {p_head, SetSite{h.any_site(), h.up_to<std::uint16_t>(2), h.one_in(2), "reason"}},
       {p_head, SetShift{h.item_of(d.roster), shift, h.any_reason()}},
       {p_head, PublishRoster{d.version, {}, {shift}}},
       {a_node, ClockCorrection{h.one_of({1_s, 1_h}), h.one_of({h.now, FedTime{}}), offset}},
       {a_node, SkipExamNumbers{h.below(100)}},
       {a_node, WitnessAudit{h.any_site()}},
       {a_node, Checkpoint{}}});
}

inline void change_keys(History& h) {
  const PersonId who = h.one_of({p_admin_2, p_admin_2, p_luc, p_pia});
  const PublicKey known = key_bytes(key_of(who).value), fresh = key_bytes(2000 + h.below(4));
  const PhrasePiece::Owner owner = PhrasePiece::owner_of(h.one_of({known, known, fresh}));
  const PublicKey account =
      h.one_of({known, fresh, MarkSlot{owner}.key(), PhrasePiece{owner}.key(0)});
  const StoredAccount* stored = h.state().accounts().find(account);
  const StoreAccount store{account, stored ? stored->revision : LogIndex{}, h.any_reason()};
  const PublicKey secret{7};
  const UtcTime until{1'740'000'000'000};
  h.send_one_of({{p_admin, ChangeKey{h.one_of({known, fresh}), who, {}, until, false, h.one_in(2)}},
                 {p_admin, ChangeKey{invitation_key(secret), who, {}, until}},
                 {p_board, AcceptInvitation{secret, fresh}},
                 {p_admin, RetirePerson{who}},
                 {h.one_of({who, p_admin}), RotateKey{key_of(who), fresh, until}},
                 {p_board, store},
                 {p_board, store},
                 {p_auditor, SetObjection{{0, h.below(3)}, h.one_in(2), h.any_reason()}}});
}

inline void change_directory(History& h) {
  Directory d = varied(h, h.state().directory());
  ++d.version;
  d.protocols[0].procedure_codes = {h.numbered("ACQK00", 3)};
  d.establishments[0].display_name = h.numbered("Hospital ", 2);
  Site site = h.item_of(d.sites);
  site.address = h.numbered("centre.example:700", 2);
  site.display_name = "Centre";
  const PersonId sender = h.one_of({p_admin, a_node});
  if (h.one_in(3)) h.send(a_node, NoteLinks{{}, true});
  if (h.one_in(3)) h.send(a_node, SiteContact{site.id, {1}, false});
  h.send_one_of({{sender, ApplyDirectory{d, h.one_in(8), {}, h.one_in(4), h.one_in(4)}},
                 {sender, ChangeSite{h.up_to(SiteChange::remove), site}},
                 {sender, ChangeSite{h.up_to(SiteChange::remove), site}},
                 {p_admin, MoveSite{site.name, site.address}}});
}

}  // namespace vigie::room::test::frozen
