// The parts of State that find exams by their imaging numbers, and that hold the unmatched records.
#include <algorithm>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {
namespace {

std::uint64_t number_hash(EstablishmentId hospital, const std::string& number) {
  return hash_of(number).low + hospital.value;
}

}  // namespace

bool has_number(const Exam& exam, const std::string& accession, const std::string& uid) {
  const auto lists = [&](const std::vector<std::string>& ordered, std::string Study::* linked,
                         const std::string& number) {
    const std::vector<Study>& studies = exam.imaging.studies;
    return !number.empty() && (std::ranges::contains(ordered, number) ||
                               std::ranges::contains(studies, number, linked));
  };
  return lists(exam.request.accessions, &Study::accession, accession) ||
         lists(exam.request.studies, &Study::uid, uid);
}

State::NumberHashes State::number_hashes(const Exam& exam) {
  NumberHashes hashes;
  if (exam.parent) return hashes;
  const auto add = [&](const std::string& number) {
    if (!number.empty()) hashes.push_back(number_hash(exam.request.establishment, number));
  };
  for (const std::string& accession : exam.request.accessions) add(accession);
  for (const std::string& uid : exam.request.studies) add(uid);
  for (const Study& study : exam.imaging.studies) add(study.uid), add(study.accession);
  return hashes;
}

std::vector<ExamId> State::exams_numbered(EstablishmentId hospital, const std::string& accession,
                                          const std::string& uid) const {
  std::set<ExamId> found;
  for (const std::string* number : {&accession, &uid}) {
    const std::uint64_t hash = number_hash(hospital, *number);
    for (auto at = by_number_.lower_bound({hash, ExamId{}});
         at != by_number_.end() && at->first == hash; ++at) {
      const Exam& exam = *tables_.exams.find(at->second);
      if (exam.request.establishment == hospital && has_number(exam, accession, uid)) {
        found.insert(exam.id);
      }
    }
  }
  return {found.begin(), found.end()};
}

bool State::is_of_pacs(const Exam& exam) const {
  return !exam.parent && !is_ended_unread(exam.state) &&
         std::ranges::binary_search(pacs_hospitals_, exam.request.establishment);
}

void State::index_pacs_exams() {
  std::vector<EstablishmentId> hospitals;
  for (const Establishment& hospital : directory_.establishments) {
    if (hospital.images_from_pacs) hospitals.push_back(hospital.id);
  }
  if (hospitals == pacs_hospitals_) return;
  pacs_hospitals_ = std::move(hospitals);
  pacs_exams_.clear();
  for (const auto& [id, slot] : tables_.exams.slots()) {
    index_exam(slot.record);
    if (is_of_pacs(slot.record)) pacs_exams_.insert(id);
  }
}

void State::unlist(const Unmatched& record) {
  unmatched_by_hospital_.erase({record.hospital, record.key});
  shared_offers_.erase(record.key);
  unmatched_due_.erase({due_of(record), record.key});
}

void State::put_unmatched(Unmatched record) {
  const Bits128 key = record.key;
  const Unmatched* before = tables_.unmatched.find(key);
  if (before) unlist(*before);
  if (record.status != UnmatchedStatus::closed)
    unmatched_by_hospital_.emplace(record.hospital, key);
  if (is_shared(record)) shared_offers_.insert(key);
  if (const FedTime due = due_of(record)) unmatched_due_.emplace(due, key);
  if (before) {
    tables_.unmatched.edit(key) = std::move(record);
  } else {
    tables_.unmatched.insert(key, std::move(record));
  }
}

void State::erase_unmatched(Bits128 key) {
  const Unmatched* record = tables_.unmatched.find(key);
  if (!record) return;
  unlist(*record);
  tables_.unmatched.erase(key);
}

std::vector<Bits128> State::unmatched_of(EstablishmentId hospital) const {
  std::vector<Bits128> keys;
  for (auto at = unmatched_by_hospital_.lower_bound({hospital, Bits128{}});
       at != unmatched_by_hospital_.end() && at->first == hospital; ++at) {
    keys.push_back(at->second);
  }
  return keys;
}

}  // namespace vigie::room
