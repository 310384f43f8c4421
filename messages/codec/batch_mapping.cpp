// The Batch command.
#include "messages/codec/fields.hpp"
#include "messages/codec/mapping.hpp"
#include "messages/types/batch.hpp"

namespace vigie::codec {
namespace {

void write_lookup(const ExamQuery& from, schema::BatchLookup::Builder to) {
  write(from.ref, to.initExam());
  if (from.patient) write_bits(from.patient, to.initPatient());
  to.setAllPatients(from.everybodys);
  if (!from.sealed_has.empty()) to.setPayloadHas(data(from.sealed_has));
}

void read_lookup(schema::BatchLookup::Reader from, ExamQuery& to) {
  read(from.getExam(), to.ref);
  to.patient = take_bits(from.getPatient());
  to.everybodys = from.getAllPatients();
  to.sealed_has = take_data(from.getPayloadHas(), limits::sealed_bytes, "payloadHas");
}

void write_step(const BatchStep& from, schema::BatchStep::Builder to) {
  write(command_of(from), to.initCommand());
  to.setOptional(from.is_optional);
  to.setAllowsProgress(from.allows_progress);
}

void read_step(schema::BatchStep::Reader from, BatchStep& to) {
  if (from.getCommand().isBatch()) throw Refused{Errc::bad_value, "steps"};
  Command command;
  read(from.getCommand(), command);
  auto step = batch_step(command);
  if (!step) throw Refused{Errc::bad_value, "steps"};
  to = {std::move(step->command), from.getOptional(), from.getAllowsProgress()};
}

}  // namespace

void write(const Batch& from, schema::Batch::Builder to) {
  write_list(from.steps, to.initSteps(count(from.steps)), write_step);
  write_list(from.lookups, to.initLookups(count(from.lookups)), write_lookup);
  write_bits(from.found, to.initFound());
}

void read(schema::Batch::Reader from, Batch& to) {
  read_list(from.getSteps(), limits::batch_steps_count, "steps", to.steps, read_step);
  read_list(from.getLookups(), limits::batch_lookups_count, "lookups", to.lookups, read_lookup);
  to.found = take_bits(from.getFound());
}

}  // namespace vigie::codec
