// DNS lookups for peers and for hospitals. getaddrinfo() blocks for as long as a name server is
// silent, so it runs on a bounded number of threads that exist only while there is work.
//
// Names whose last lookup failed get at most half of the threads: a name server that has stopped
// answering for many hospitals does not delay the others.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace vigie::dns {

/// For one thread, its owner's.
class NameResolver {
 public:
  /// Numeric, in the order in which to try them; empty: the name was not found.
  using Addresses = std::vector<std::string>;
  using Lookup = std::function<Addresses(const std::string& host)>;
  using Done = std::function<void(const Addresses&)>;
  /// Passes work from any thread to the owner's, which must not run it after the resolver is gone.
  using Post = std::function<void(std::function<void()>)>;
  static constexpr int threads_max = 32;

  /// The system's resolver. IPv4 addresses come first.
  static Addresses system_lookup(const std::string& host);

  /// @param lookup Called on any thread, possibly after the resolver is destroyed.
  explicit NameResolver(Post post, Lookup lookup = system_lookup);
  /// Posts nothing afterwards, and does not wait for running lookups.
  ~NameResolver();
  NameResolver(const NameResolver&) = delete;
  NameResolver& operator=(const NameResolver&) = delete;

  /// Calls `done` later. Requests for one name share a lookup.
  /// @param asker Its earlier request for this name, if that still waits, is dropped.
  void resolve(const std::string& host, const void* asker, Done done);

 private:
  struct Pool;
  void finish(const std::string& host, const Addresses& addresses);

  std::shared_ptr<Pool> usual_, failing_;
  std::map<std::string, std::map<const void*, Done>> waiting_;
  std::set<std::string> failed_;
};

}  // namespace vigie::dns
