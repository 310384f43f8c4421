// The search index of a simulated node. It finds nothing: the simulator checks when a query is
// answered, and the real index needs RocksDB.
#pragma once

#include <functional>
#include <string_view>

#include "actors/core/search/index.hpp"

namespace vigie::sim {

class EmptyIndex final : public search::Index {
 public:
  Result<void> scan(const search::Selection&,
                    const std::function<bool(const search::Row&)>&) override {
    return {};
  }
  Result<search::Entry> entry(ExamId) override { return Error{Errc::not_found, {}}; }
  Result<void> find_order(std::string_view,
                          const std::function<bool(ExamId, EstablishmentId)>&) override {
    return {};
  }
  Result<void> scan_outcomes(FedTime, search::Position,
                             const std::function<bool(const kpi::Outcome&)>&) override {
    return {};
  }
  search::Progress progress() const override { return {}; }
};

}  // namespace vigie::sim
