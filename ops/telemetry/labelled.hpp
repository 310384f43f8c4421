// One metric with one label whose values are known: a row of handles.
//
// A value that is not known is counted under "other", so that nothing is lost and no hostile input
// can make a new time series. (Gauges of "other" go nowhere: node_metrics.cpp.)
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/base/assert.hpp"

namespace vigie::telemetry {

template <class Handle>
class Labelled {
 public:
  using Make = std::function<Handle&(const std::string& value)>;

  /// Makes one handle for each of `values` and for "other".
  Labelled(std::vector<std::string> values, Make make) : make_(std::move(make)) {
    if (!std::ranges::contains(values, "other")) values.push_back("other");
    for (std::string& value : values) {
      Handle& handle = make_(value);
      by_value_.emplace(value, &handle);
      row_.emplace_back(std::move(value), &handle);
    }
  }

  /// One value more, if it is not known. While nobody else uses this row.
  void learn(const std::string& value) {
    if (by_value_.contains(value)) return;
    Handle& handle = make_(value);
    by_value_.emplace(value, &handle);
    row_.insert(row_.end() - 1, {value, &handle});
  }

  /// By the label's value; "other" when it is none of them.
  Handle& of(std::string_view value) const {
    const auto at = by_value_.find(value);
    return at != by_value_.end() ? *at->second : *row_.back().second;
  }
  /// By position in the list of values; an enumerator, where the values are those of an
  /// enumeration.
  Handle& at(std::size_t position) const {
    VIGIE_ASSERT(position < row_.size());
    return *row_[position].second;
  }
  /// With "other".
  std::size_t size() const { return row_.size(); }
  const std::string& value(std::size_t position) const { return row_[position].first; }

 private:
  std::vector<std::pair<std::string, Handle*>> row_;      ///< "other" last
  std::map<std::string, Handle*, std::less<>> by_value_;  ///< a node may have 1,000 feeds
  Make make_;
};

}  // namespace vigie::telemetry
