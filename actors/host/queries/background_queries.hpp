// Queries that read a disk (archive, search index, audit trail) run on the query thread, in steps:
//
//   room's thread: check the request -> query thread: Work -> room's thread: Finish
//
// Steps run one at a time in order of arrival, so a step should take at most about 100 ms: a long
// query takes several, and other queries are served in between. This is QueryRunner's bounded
// queue.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "actors/host/base/shell.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

/// A client's query, and where its reply goes.
struct AskedQuery {
  Connection connection = 0;
  PublicKey key{};
  Query query;
};

class BackgroundQueries : Part {
 public:
  /// Ends with reply(), refuse() or another run(). Not called if the key has become invalid
  /// meanwhile: the query is then refused with Errc::unknown_key.
  using Finish = std::function<void(Now, const AskedQuery&)>;
  /// Must own what it reads: the room and the directory change while it runs.
  using Work = std::function<Finish(QuerySources&)>;

  static constexpr std::size_t steps_max = 128;
  static constexpr std::size_t steps_per_connection_max = 32;

  BackgroundQueries(Shell& shell, Archives& archives) : Part(shell), archives_(archives) {}

  /// False in the simulator, whose nodes have no query thread.
  bool is_available() const { return ports_.has_query_thread(); }
  /// True if run() would accept a step of this connection.
  bool can_run(Connection connection) const;
  /// Refuses the query with Errc::busy beyond the limits above, and with Errc::unknown_command
  /// without a query thread.
  void run(AskedQuery asked, Work work);
  /// Sends `json`, in as many pieces as it needs.
  /// @param as_of The state that it shows; 0: the present one.
  void reply(const AskedQuery& asked, const std::string& json, LogIndex as_of = {});
  /// @param json Details for the client, such as {"error": "..."}; never a patient's data.
  void refuse(const AskedQuery& asked, Errc code, std::string json = {});

 private:
  void finish(Now now, const AskedQuery& asked, const Finish& step);

  Archives& archives_;
  std::size_t steps_ = 0;  ///< queued or running
  std::map<Connection, std::size_t> steps_of_;
};

}  // namespace vigie::actors
