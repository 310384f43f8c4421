// Exams, requests and events.
#include <memory>

#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"

namespace vigie::codec {

// clang-format off
SHARED_RECORD(OrderKey, schema::OrderKey,
  VALUE(legal_entity, LegalEntity)
  NAME(authority, Authority)
  NAME(number, Number))

SHARED_RECORD(ExamRef, schema::ExamRef,
  VALUE(id, Id)
  OMIT_IF(x.key == OrderKey{}, IF_PRESENT(Key, STRUCT(key, Key)))
  GROUP(patient, Patient))

SHARED_RECORD(Request, schema::ExamRequest,
  STRUCT(key, Key)
  VALUE(establishment, Establishment)
  ENUM(modality, Modality)
  ENUM(region, Region)
  ENUM(side, Side)
  ENUM(age_class, AgeClass)
  STRICT_ENUM(asked, Asked)
  VALUE(flags, Flags)
  TEXT(procedure, Procedure, details_bytes)
  OMIT_EMPTY(NAMES(accessions, Accessions, limits::accessions_count))
  OMIT_EMPTY(NAMES(studies, Studies, limits::studies_count))
  GROUP(patient_key, PatientKey)
  NAME(callback_phone, CallbackPhone)
  DATA(sealed, Sealed, limits::sealed_bytes)
  OMIT_EMPTY(NAME(protocol, Protocol))
  VALUE(images_complete, ImagesComplete)
  VALUE(images, Images)
  OMIT_EMPTY(NAMES(priors, Priors, limits::priors_count)))

RECORD(ExamCard, schema::ExamCard,
  VALUE(exam, Exam)
  GROUP(epoch, Epoch)
  ENUM(state, State)
  STRICT_ENUM(urgency, Urgency)
  ENUM(modality, Modality)
  ENUM(region, Region)
  ENUM(age_class, AgeClass)
  VALUE(flags, Flags)
  VALUE(establishment, Establishment)
  NAME(placer_order, PlacerOrder)
  TEXT(procedure, Procedure, details_bytes)
  NAME(protocol, Protocol)
  OMIT_EMPTY(NAMES(studies, Studies, limits::studies_count))
  VALUE(images, Images)
  VALUE(received_at, ReceivedAt)
  VALUE(ready_at, ReadyAt)
  VALUE(deadline, Deadline)
  VALUE(offered_until, OfferedUntil)
  NAME(callback_phone, CallbackPhone)
  DATA(sealed, Sealed, limits::sealed_bytes)
  ENUM(side, Side)
  VALUE(parent, Parent)
  ENUM(purpose, Purpose)
  OMIT_EMPTY(NAMES(priors, Priors, limits::priors_count))
  OMIT_EMPTY(TEXT(instructions, Instructions, limits::message_bytes))
  OMIT_EMPTY(DATA_LIST(answers, Answers, limits::answers_count, limits::answer_bytes, Answer))
  VALUE(revision, Revision)
  VALUE(unacked, Unacked)
  VALUE(in_progress, InProgress)
  ENUM(vital_cue, VitalCue))
// clang-format on

static std::shared_ptr<const ExamCard> read_card(schema::ExamCard::Reader wire) {
  auto card = std::make_shared<ExamCard>();
  read(wire, *card);
  return card;
}

// clang-format off
SHARED_RECORD(Event, schema::Event,
  ENUM(kind, Kind)
  STRICT_ENUM(urgency, Urgency)
  ENUM(state, State)
  VALUE(index, Index)
  VALUE(at, At)
  VALUE(exam, Exam)
  VALUE(session, Session)
  VALUE(by, By)
  VALUE(site, Site)
  GROUP(epoch, Epoch)
  OMIT_EMPTY(TEXT(text, Text, details_bytes))
  ENUM(mode, Mode)
  CUSTOM(card, if (x.card) write(wire.initCard(), *x.card),
               if (wire.hasCard()) x.card = read_card(wire.getCard()))
  NOT_SENT(hospital)
  NOT_SENT(by_time)
  VALUE(missed_offer, MissedOffer))

SHARED_RECORD(ReaderState, schema::ReaderState,
  VALUE(as_of, AsOf)
  VALUE(at, At)
  VALUE(session, Session)
  VALUE(person, Person)
  VALUE(site, Site)
  ENUM(mode, Mode)
  ENUM(accept, Accept)
  ENUM(off_duty, OffDuty)
  VALUE(is_in_contact, IsInContact)
  CUSTOM(card, if (x.card) write(wire.initCard(), *x.card),
               if (wire.hasCard()) x.card = read_card(wire.getCard()))
  VALUE(awaits_review, AwaitsReview)
  VALUE(is_submitted, IsSubmitted)
  VALUE(set_aside, SetAside)
  VALUE(lease, LeaseMs))
// clang-format on

}  // namespace vigie::codec
