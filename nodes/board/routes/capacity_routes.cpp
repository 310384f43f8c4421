// GET capacity and GET capacity/forecast. The nodes decide who may ask. The simulations run on two
// worker threads of low priority, so that a study delays neither a request nor a forecast.
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <utility>

#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/office/capacity/study.hpp"
#include "nodes/office/tables/typed_values.hpp"

namespace vigie::board {
namespace {

/// Threads that the caller starts inherit it. A failure only leaves the priority as it was.
void lower_thread_priority() { (void)setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), 15); }

Result<capacity::Question> capacity_question(const Directory& directory,
                                             const WebRequest& request) {
  const auto from = tables::typed_iso_day("from", request.value("from"));
  const auto like = tables::typed_hospital(directory, "join_like", request.value("join_like"));
  const auto closed = tables::typed_centre(directory, "close", request.value("close"));
  for (const auto* typed : {&from, &like, &closed}) {
    if (!*typed) return typed->error();
  }
  capacity::Question question;
  question.zone = request.value("zone");
  question.from = *from;
  question.scenario.join_like = *like;
  question.scenario.close = *closed;
  for (const auto& [name, number] :
       {std::pair{"weeks", &question.weeks}, std::pair{"days", &question.days},
        std::pair{"tolerance", &question.tolerance_percent},
        std::pair{"growth", &question.scenario.growth_percent},
        std::pair{"join", &question.scenario.join_exams_per_day}}) {
    const std::string text = request.value(name);
    if (text.empty()) continue;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
    if (error != std::errc{} || end != text.data() + text.size()) {
      return bad_value(std::string(name) + ": must be a whole number");
    }
  }
  return question;
}

void ask_workload(const Call& call, const std::string& argument,
                  std::function<void(const Call&, const std::string& json)> then) {
  call.ask_raw({0, QueryKind::workload, argument, {}},
               [then = std::move(then)](const Call& resumed, const QueryReply& reply) {
                 if (reply.code != Errc::ok) return resumed.refuse(reply.error());
                 then(resumed, reply.json);
               });
}

/// A study takes longer than a proxy waits, so the client asks again until it is ready. Studies are
/// shared: the roles that may ask all get the same history.
class CapacityStudies {
 public:
  explicit CapacityStudies(Loop& loop) : worker_(loop) {}
  ~CapacityStudies() { is_stopping_ = true; }

  void get(const Call& call) {
    // Also a stored study is shown only once a node has accepted the user's key for this query.
    ask_workload(
        call, capacity::present_argument(), [this](const Call& allowed, const std::string&) {
          const auto question = capacity_question(allowed.directory(), allowed.request);
          const auto valid = question ? check_question(allowed.directory(), *question, utc_now())
                                      : question.error();
          if (!valid) return allowed.refuse(valid.error());
          if (reply_if_known(allowed, *question)) return;
          ask_workload(allowed, capacity::history_argument(question->weeks),
                       [this, asked = *question](const Call& resumed, const std::string& history) {
                         if (!reply_if_known(resumed, asked)) start(resumed, asked, history);
                       });
        });
  }

 private:
  static constexpr std::size_t running_max = 4, stored_max = 16;
  static constexpr Millis lifetime = 30_min, lifetime_without_plan = 10_s;

  struct Computed {
    Result<std::string> json;
    bool is_lasting = false;  ///< it has a plan, from a complete history
  };
  struct Entry {
    capacity::Question question;
    std::uint32_t directory_version = 0;
    std::optional<Result<std::string>> json = {};  ///< nothing while it runs
    UtcTime expires = {};
  };

  static Computed compute(const Directory& directory, const capacity::Question& question,
                          const std::string& reply, const capacity::Effort& effort) {
    lower_thread_priority();
    const auto history = capacity::parse_history(reply);
    const auto study = history ? run_study(directory, *history, question, effort) : history.error();
    if (!study) return {study.error()};
    return {
        dumped({{"state", "ready"}, {"study", to_json(study_reply(directory, question, *study))}}),
        study->plan && history->is_complete};
  }

  /// Also refuses a new question if too many run.
  bool reply_if_known(const Call& call, const capacity::Question& question) {
    const std::uint32_t version = call.directory().version;
    std::erase_if(entries_, [&](const Entry& entry) {
      return entry.json && (entry.expires < utc_now() || entry.directory_version != version);
    });
    const auto entry = std::ranges::find(entries_, question, &Entry::question);
    if (entry == entries_.end()) {
      if (running_ < running_max) return false;
      call.refuse_queue_full();
    } else if (!entry->json) {
      call.answer({{"state", "computing"}});
    } else if (*entry->json) {
      call.answer_text(**entry->json);
    } else {
      call.refuse(entry->json->error());
    }
    return true;
  }

  void start(const Call& call, const capacity::Question& question, const std::string& history) {
    if (entries_.size() >= stored_max) {
      entries_.erase(std::ranges::find_if(
          entries_, [](const Entry& entry) { return entry.json.has_value(); }));
    }
    entries_.push_back({question, call.directory().version});
    ++running_;
    worker_.ask<Computed>(
        [this, directory = call.board.names.directory(), question, history] {
          return compute(*directory, question, history, {.is_cancelled = &is_stopping_});
        },
        [this, entry = &entries_.back()](Computed computed) {
          --running_;
          entry->json = std::move(computed.json);
          entry->expires = utc_now() + (computed.is_lasting ? lifetime : lifetime_without_plan);
        });
    call.answer({{"state", "computing"}});
  }

  std::list<Entry> entries_;  ///< the oldest first; a running one is never removed
  std::size_t running_ = 0;
  std::atomic<bool> is_stopping_ = false;
  Worker worker_;  ///< ends first
};

class CapacityForecasts {
 public:
  explicit CapacityForecasts(Loop& loop) : worker_(loop) {}
  ~CapacityForecasts() { is_stopping_ = true; }

  void get(const Call& call) {
    if (model_ && utc_now() < model_expires_) return ask_present(call, {});
    ask_workload(
        call, capacity::history_argument(capacity::history_weeks_default),
        [this](const Call& resumed, const std::string& json) { ask_present(resumed, json); });
  }

 private:
  using SharedModel = std::shared_ptr<const capacity::Model>;
  static constexpr std::size_t waiting_max = 8;
  static constexpr Millis model_lifetime = 1_h;

  struct Computed {
    Result<std::string> json;
    SharedModel model = {};
  };

  static Result<SharedModel> fit(const Directory& directory, const std::string& reply) {
    auto history = capacity::parse_history(reply);
    if (!history) return history.error();
    auto clock = capacity::LocalClock::make(directory, {}, history->now);
    if (!clock) return clock.error();
    return std::make_shared<const capacity::Model>(directory, std::move(*history),
                                                   std::move(*clock));
  }

  static Computed compute(const Directory& directory, const Result<SharedModel>& model,
                          const std::string& reply, const capacity::Effort& effort) {
    if (!model) return {model.error()};
    const auto present = capacity::parse_present(reply);
    const auto forecast =
        present ? forecast_of(directory, **model, *present, effort) : present.error();
    if (!forecast) return {forecast.error()};
    return {json_text(forecast_reply(*forecast)), *model};
  }

  /// @param history Empty: use the stored model.
  void ask_present(const Call& call, std::string history) {
    ask_workload(call, capacity::present_argument(),
                 [this, history = std::move(history), model = model_](const Call& resumed,
                                                                      const std::string& present) {
                   if (worker_.waiting() >= waiting_max) return resumed.refuse_queue_full();
                   start(resumed, history.empty() ? model : nullptr, history, present);
                 });
  }

  void start(const Call& call, const SharedModel& stored, const std::string& history,
             const std::string& present) {
    worker_.ask<Computed>(
        [this, directory = call.board.names.directory(), stored, history, present] {
          lower_thread_priority();
          return compute(*directory, stored ? stored : fit(*directory, history), present,
                         {.exams = 10'000, .is_cancelled = &is_stopping_});
        },
        [this, call, is_new = !stored](Computed computed) {
          if (is_new || !computed.model) store(std::move(computed.model));
          computed.json ? call.answer_text(*computed.json) : call.refuse(computed.json.error());
        });
  }

  /// A short or incomplete history is fetched again each time, because it changes quickly.
  void store(SharedModel model) {
    const bool is_lasting = model && model->evidence().is_complete &&
                            model->evidence().readings >= capacity::Evidence::readings_min;
    model_ = is_lasting ? std::move(model) : nullptr;
    model_expires_ = utc_now() + model_lifetime;
  }

  SharedModel model_;
  UtcTime model_expires_;
  std::atomic<bool> is_stopping_ = false;
  Worker worker_;  ///< ends first
};

}  // namespace

void add_capacity_routes(Routes& routes, Services& board) {
  const auto studies = std::make_shared<CapacityStudies>(board.loop);
  const auto forecasts = std::make_shared<CapacityForecasts>(board.loop);
  routes.add("GET", "capacity", std::bind_front(&CapacityStudies::get, studies));
  routes.add("GET", "capacity/forecast", std::bind_front(&CapacityForecasts::get, forecasts));
}

}  // namespace vigie::board
