// Studies and AI results.
#include "messages/codec/fields.hpp"
#include "messages/codec/mapping.hpp"

namespace vigie::codec {

void write(const NoteStudy& from, schema::NoteStudy::Builder to) {
  to.setEstablishment(from.establishment.value);
  to.setStudy(text(from.study));
  to.setAccession(text(from.accession));
  to.setSealed(data(from.sealed));
  to.setSecond(data(from.second));
  write_bits(from.patient, to.getPatient());
  to.setState(number<schema::StudyState>(from.state));
  to.setImages(from.images);
  to.setModality(number<schema::Modality>(from.modality));
  to.setDate(text(from.date));
  to.setDescription(text(from.description));
  to.setSeen(from.seen.value);
  to.setExam(from.exam.value);
}

void read(schema::NoteStudy::Reader from, NoteStudy& to) {
  to.establishment = {from.getEstablishment()};
  to.study = take_name(from.getStudy(), "study");
  to.accession = take_name(from.getAccession(), "accession");
  to.sealed = take_data(from.getSealed(), limits::identity_bytes, "sealed");
  to.second = take_data(from.getSecond(), limits::identity_bytes, "second");
  to.patient = take_bits(from.getPatient());
  to.state = take_enum(from.getState(), StudyState::prior, StudyState::none);
  to.images = from.getImages();
  to.modality = take_enum(from.getModality(), Modality::other, Modality::unknown);
  to.date = take_name(from.getDate(), "date");
  to.description = take_name(from.getDescription(), "description");
  to.seen = {from.getSeen()};
  to.exam = {from.getExam()};
}

void write(const NoteFinding& from, schema::NoteFinding::Builder to) {
  to.setEstablishment(from.establishment.value);
  to.setAccession(text(from.accession));
  to.setStudy(text(from.study));
  to.setSealed(data(from.sealed));
  to.setEngine(text(from.engine));
  to.setVersion(text(from.version));
  to.setFinding(text(from.finding));
  to.setVerdict(number<schema::Verdict>(from.verdict));
  to.setValue(text(from.value));
}

void read(schema::NoteFinding::Reader from, NoteFinding& to) {
  to.establishment = {from.getEstablishment()};
  to.accession = take_name(from.getAccession(), "accession");
  to.study = take_name(from.getStudy(), "study");
  to.sealed = take_data(from.getSealed(), limits::identity_bytes, "sealed");
  to.engine = take_name(from.getEngine(), "engine");
  to.version = take_name(from.getVersion(), "version");
  to.finding = take_name(from.getFinding(), "finding");
  to.verdict = take_enum(from.getVerdict(), Verdict::unknown, Verdict::none);
  to.value = take_name(from.getValue(), "value");
}

}  // namespace vigie::codec
