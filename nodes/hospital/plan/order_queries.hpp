// The lookups for the orders of one message, and their results grouped by order.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

class OrderQueries {
 public:
  /// @param orders Must outlive it and its results.
  OrderQueries(const std::vector<hl7::Order>& orders, std::string_view federation);

  const std::vector<ExamQuery>& all() const { return queries_; }
  /// @param found One list for each of all(). @param merges May be null.
  std::vector<Looked> by_order(const std::vector<std::vector<Exam>>& found,
                               const MergedPatients* merges) const;

 private:
  const std::vector<hl7::Order>& orders_;
  std::vector<ExamQuery> queries_;
  std::vector<std::size_t> order_of_query_;
};

}  // namespace vigie::hospital
