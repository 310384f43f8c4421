// Private to the codec: the structs that several frames share, between their C++ and their schema
// form. write() fills a fresh builder; read() throws Refused or kj::Exception.
#pragma once

#include "messages/codec/record.hpp"
#include "messages/schema/vigie.capnp.h"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::codec {

// clang-format off
GENERIC_RECORD(Epoch,
  VALUE(origin, Origin)
  VALUE(index, Index))

GENERIC_RECORD(Bits128,
  VALUE(high, High)
  VALUE(low, Low))

GENERIC_RECORD(RenewAck,
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(mark, Mark)
  VALUE(lease, LeaseMs)
  VALUE(code, Code))
// clang-format on

void write(schema::OrderKey::Builder wire, const OrderKey& x);
void read(schema::OrderKey::Reader wire, OrderKey& x);
void write(schema::ExamRef::Builder wire, const ExamRef& x);
void read(schema::ExamRef::Reader wire, ExamRef& x);
void write(schema::ExamRequest::Builder wire, const Request& x);
void read(schema::ExamRequest::Reader wire, Request& x);
void write(schema::Event::Builder wire, const Event& x);
void read(schema::Event::Reader wire, Event& x);
void write(schema::ReaderState::Builder wire, const ReaderState& x);
void read(schema::ReaderState::Reader wire, ReaderState& x);
void write(schema::Shift::Builder wire, const Shift& x);
void read(schema::Shift::Reader wire, Shift& x);
void write(schema::Site::Builder wire, const Site& x);
void read(schema::Site::Reader wire, Site& x);
void write(schema::Directory::Builder wire, const Directory& x);
void read(schema::Directory::Reader wire, Directory& x);
void write(schema::Batch::Builder wire, const Batch& x);
void read(schema::Batch::Reader wire, Batch& x);

void write(schema::Command::Builder wire, const Command& x);
/// A command that this build does not know becomes an UnknownCommand with its number.
void read(schema::Command::Reader wire, Command& x);

/// XXH3 of the command's canonical form: the same for the same command, however its sender laid it
/// out in segments, and also for fields that this build does not know.
std::uint64_t content_hash(schema::Command::Reader command);

}  // namespace vigie::codec
