#include "nodes/board/login/login_links.hpp"

namespace vigie::board {
namespace {

constexpr Millis link_timeout{10'000};

}  // namespace

std::string LoginLinks::make_login_link(const std::string& name, const link::KeyPair& keys,
                                        const std::string& post) {
  const std::string path = "/enter/" + generate_token(12);
  User& user = context_.users().open(link::to_z85(keys.public_key) + name, name, keys);
  Login& login = login_links_[path] = {user.account, {}, {}};
  login.kind = LoginKind::link;
  login.post = post;
  user.has_login_link = true;
  user.connection->set_post(post);
  return path;
}

bool LoginLinks::enter(const WebRequest& request, const Reply& reply) {
  const auto entry = login_links_.find(request.path);
  if (entry == login_links_.end()) return false;
  const auto connected = [this, request, reply, entry](Result<User*> user) {
    if (!user) return reply(refusal(request, user.error()));
    Login& login = lifecycle_.begin(request, entry->second);
    lifecycle_.complete(login, request, "link");
    WebAnswer answer{303, "text/plain", "", {{"Location", "/"}}};
    requests_.send_secret(answer, request, login.secret);
    records_.once_stored(reply)(answer);
  };
  resumed_.restore(request, reply, [this, entry, connected] {
    context_.users().connect(*context_.user_of(entry->second), link_timeout, connected);
  });
  return true;
}

}  // namespace vigie::board
