#include "config/settings/client_file.hpp"

#include "config/settings/centres.hpp"
#include "config/settings/directory_tables.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::settings {
namespace {

void read_client(TableReader& reader, ClientSettings& client) {
  reader.name(required("federation"), client.federation);
  reader.file(required("key_file"), client.key_file, FileKind::secret);
  read_centres(reader, client.centres);
  reader.parsed("role", client.role, roles_allowed, personal_role);
  reader.id("person", client.person);
  if (reader.name("site", client.site)) check_site(reader, client.site, client.centres);
  reader.text("post", client.post, 0, limits::name_bytes);
}

}  // namespace

Result<ClientSettings> load_client(const std::filesystem::path& path) {
  return load_toml(path, read_client);
}

std::string write_client(const ClientSettings& client) {
  TomlWriter out;
  out.comment("A client of " + client.federation + ": `vigie -C` or VIGIE_CONFIG names this file.");
  out.text("federation", client.federation);
  out.text("key_file", client.key_file.string(), "secret: mode 0600");
  if (client.role != Role::none) out.text("role", name_of(client.role));
  if (client.person) out.number("person", client.person.value, "id in the directory");
  out.text_if("site", client.site).text_if("post", client.post);
  write_centres(out, client.centres);
  return out.str();
}

}  // namespace vigie::settings
