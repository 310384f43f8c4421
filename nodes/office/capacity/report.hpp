// Studies and forecasts as JSON, for `vigie capacity --json` and the board.
// nodes/board/api/capacity.yaml describes the keys.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/capacity/study.hpp"

namespace vigie::capacity {

nlohmann::ordered_json study_json(const Directory& directory, const Question& question,
                                  const Study& study);
nlohmann::ordered_json forecast_json(const Forecast& forecast);

}  // namespace vigie::capacity
