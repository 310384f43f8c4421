#include "actors/host/queries/background_queries.hpp"

#include <exception>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {

bool BackgroundQueries::can_run(Connection connection) const {
  const auto own = steps_of_.find(connection);
  const bool has_too_many = own != steps_of_.end() && own->second >= steps_per_connection_max;
  return is_available() && steps_ < steps_max && !has_too_many;
}

void BackgroundQueries::run(AskedQuery asked, Work work) {
  if (!is_available()) return refuse(asked, Errc::unknown_command);
  if (!can_run(asked.connection)) return refuse(asked, Errc::busy);
  ++steps_;
  ++steps_of_[asked.connection];
  archives_.write_rest();
  ports_.run_query([this, asked = std::move(asked), work = std::move(work)](QuerySources& sources) {
    Finish step;
    try {
      step = work(sources);
    } catch (const std::exception&) {  // its text may quote a patient's data
      telemetry::log_error("query_failed", {{"kind", static_cast<unsigned>(asked.query.kind)}});
      step = [this](Now, const AskedQuery& failed) { refuse(failed, Errc::io_error); };
    }
    return [this, asked, step = std::move(step)](Now now) { finish(now, asked, step); };
  });
}

void BackgroundQueries::finish(Now now, const AskedQuery& asked, const Finish& step) {
  --steps_;
  if (--steps_of_[asked.connection] == 0) steps_of_.erase(asked.connection);
  if (!shell_.good_key(asked.key)) return refuse(asked, Errc::unknown_key);
  step(now, asked);
}

void BackgroundQueries::reply(const AskedQuery& asked, const std::string& json, LogIndex as_of) {
  constexpr std::size_t bytes_max = 48 * 1024;
  if (!as_of) as_of = room_.applied();
  std::size_t at = 0;
  do {
    std::string piece = json.substr(at, bytes_max);
    at += piece.size();
    outbox_.tell(asked.connection, QueryReply{asked.query.query, Errc::ok, as_of, at == json.size(),
                                              std::move(piece)});
  } while (at < json.size());
}

void BackgroundQueries::refuse(const AskedQuery& asked, Errc code, std::string json) {
  outbox_.tell(asked.connection,
               QueryReply{asked.query.query, code, room_.applied(), true, std::move(json)});
}

}  // namespace vigie::actors
