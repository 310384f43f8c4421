// Host names of peers to addresses, on threads that have no other work: a look-up lasts as long as
// a DNS server is silent. ZeroMQ would do it in the I/O thread that carries every peer's
// heartbeats. Internal to nodes/link.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "nodes/link/link.hpp"

namespace vigie::link {

/// "lyon.example" of "tcp://lyon.example:7401"; empty: there is no name in it.
std::string name_in(const std::string& endpoint);
/// The endpoint with `address` in the place of its name.
std::string with_address(const std::string& endpoint, const std::string& address);

class NameResolver {
 public:
  /// Called from threads of its own, after the first look-up and whenever the address has changed.
  /// Must not call back.
  using Found = std::function<void(const std::string& name, const std::string& address)>;

  /// @param every From the end of one look-up of a name to the next.
  NameResolver(Resolve resolve, Millis every, Found found);
  /// Nobody is called afterwards. Does not wait for a look-up that goes on.
  ~NameResolver();
  NameResolver(const NameResolver&) = delete;
  NameResolver& operator=(const NameResolver&) = delete;

  /// From now on exactly these are looked up, again and again.
  void set(const std::vector<std::string>& names);

 private:
  struct Watch;
  static void look_up(const std::shared_ptr<Watch>& watch);

  const Resolve resolve_;
  const Millis every_;
  const Found found_;
  std::map<std::string, std::shared_ptr<Watch>> watches_;
};

}  // namespace vigie::link
