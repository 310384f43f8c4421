// Defines the templates of reply.hpp. Only the generated sources may include it, because only they
// declare the overloads for each struct.
#pragma once

#include "messages/replies/conversion.hpp"

namespace vigie::replies {

template <class Reply>
Json to_json(const Reply& reply) {
  return json_of(reply);
}

template <class Reply>
Reply read(const Json& json) {
  Reply reply;
  read_into(json, reply);
  return reply;
}

template <class Reply>
void withhold(Reply& reply, WithheldKeys keys) {
  keep_tracked(reply, keys);
}

}  // namespace vigie::replies
