// Studies and forecasts as `vigie capacity` and the board show them, rounded to tenths.
#pragma once

#include "messages/replies/capacity.hpp"
#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/capacity/study.hpp"

namespace vigie::capacity {

replies::CapacityStudy study_reply(const Directory& directory, const Question& question,
                                   const Study& study);
replies::CapacityForecast forecast_reply(const Forecast& forecast);

}  // namespace vigie::capacity
