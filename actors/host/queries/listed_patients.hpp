// The hospitals of what QueryKind::patient has listed at this node. The room knows neither the
// hospital of a closed exam nor that of an objection's key, so the entry node tells it from here.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <variant>

#include "messages/types/protocol/command.hpp"

namespace vigie::actors {

class ListedPatients {
 public:
  using Item = std::variant<ExamId, PatientKey>;

  /// When it is full it starts again, and a confined auditor must repeat their command.
  void add(const Item& item, EstablishmentId hospital) {
    if (hospitals_.size() >= items_max) hospitals_.clear();
    hospitals_[item] = hospital;
  }

  /// Overwrites the command's `listed_under`, if it has one.
  void complete(Command& command) const {
    if (auto* objection = std::get_if<SetObjection>(&command)) {
      objection->listed_under = hospital_of(objection->patient);
    } else if (auto* forget = std::get_if<Forget>(&command); forget && !forget->exams.empty()) {
      const EstablishmentId first = hospital_of(forget->exams.front());
      const auto is_same = [&](ExamId exam) { return hospital_of(exam) == first; };
      forget->listed_under =
          std::ranges::all_of(forget->exams, is_same) ? first : EstablishmentId{};
    }
  }

 private:
  static constexpr std::size_t items_max = 65'536;

  EstablishmentId hospital_of(const Item& item) const {
    const auto at = hospitals_.find(item);
    return at == hospitals_.end() ? EstablishmentId{} : at->second;
  }

  std::map<Item, EstablishmentId> hospitals_;
};

}  // namespace vigie::actors
