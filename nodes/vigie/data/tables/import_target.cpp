#include "nodes/vigie/data/tables/import_target.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "config/settings/directory_file.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

constexpr std::size_t directory_file_bytes_max = 64 * 1024 * 1024;

Error changed_meanwhile() {
  return {Errc::busy,
          "the directory has changed since the changes above were computed, so nothing was "
          "imported: run the import again"};
}

Result<Role> importing_role(const Live& live, tables::Subject subject) {
  const Welcome& welcome = live.client->welcome();
  const Person* person = live.directory.person(live.place.client.person);
  for (const Role role : {Role::administrator, Role::duty_head, Role::site_lead}) {
    const bool is_held = person && person->roles.contains(role) &&
                         (welcome.key_role == Role::none || welcome.key_role == role);
    if (is_held && (role == Role::administrator || subject == tables::Subject::roster)) return role;
  }
  return Error{Errc::unauthorised,
               subject == tables::Subject::roster
                   ? "only an administrator, a duty head or a site lead imports a roster"
                   : "only an administrator imports people and hospitals"};
}

Result<void> publish_roster(const Globals& globals, const Live& live, Role role, Command command) {
  client::SessionWish wish;
  wish.person = live.place.client.person;
  wish.role = role;
  const auto session = attach(globals, *live.client, wish);
  if (!session) return session.error();
  const auto answer = send(globals, *live.client, **session, std::move(command));
  if (!answer) return answer.error();
  // Left open, the session would count as a console. If this fails, its lease ends it.
  static_cast<void>(send(globals, *live.client, **session, Detach{}));
  if (answer->code == Errc::stale) return changed_meanwhile();
  if (answer->code != Errc::ok) return Error{answer->code, answer->text};
  return {};
}

Result<void> replace_with_backup(const std::filesystem::path& file, const std::string& text) {
  namespace fs = std::filesystem;
  std::error_code failed;
  const fs::perms permissions = fs::status(file, failed).permissions();
  if (!failed)
    fs::copy_file(file, file.string() + ".bak", fs::copy_options::overwrite_existing, failed);
  if (failed) return Error{Errc::io_error, file.string() + ": " + failed.message()};
  return files::replace(file, text, {.permissions = permissions, .has_other_writers = true});
}

}  // namespace

Result<std::string> read_file_up_to(const std::string& file, std::size_t bytes_max) {
  std::ifstream in(file, std::ios::binary);
  std::string bytes;
  std::array<char, 65536> part{};
  while (in && bytes.size() <= bytes_max) {
    in.read(part.data(), part.size());
    bytes.append(part.data(), static_cast<std::size_t>(in.gcount()));
  }
  if (!in && !in.eof()) return Error{Errc::not_found, file + ": " + std::strerror(errno)};
  return bytes;
}

Result<ImportTarget> live_target(const Globals& globals, tables::Subject subject,
                                 bool takes_console) {
  auto asked = ask_for_directory(globals, true);
  if (!asked) return asked.error();
  const auto live = std::make_shared<Live>(std::move(asked).value());
  const auto role = importing_role(*live, subject);
  if (!role) return role.error();
  ImportTarget target{live->directory, {}, {}};
  target.options.level = live->client->welcome().level;
  target.options.role = *role;
  target.options.own_centre = live->directory.person(live->place.client.person)->site;
  target.apply = [&globals, live, role = *role, takes_console](
                     const Directory& before, const tables::ImportPlan& plan) -> Result<void> {
    if (role == Role::administrator) {
      const auto answer = send_directory(globals, live->place, *live->client, plan.directory);
      if (answer) return {};
      return answer.error().code == Errc::busy ? changed_meanwhile() : answer.error();
    }
    if (!takes_console) {
      const auto is_free = check_no_desk(globals, *live->client, live->place, role);
      if (!is_free) {
        return Error{Errc::busy, live->place.name +
                                     " has a console or screen open. Import at the board, or add "
                                     "--take to close it"};
      }
    }
    return publish_roster(globals, *live, role, tables::import_command(before, plan, role));
  };
  return target;
}

Result<ImportTarget> file_target(const std::string& file) {
  auto text = read_file_up_to(file, directory_file_bytes_max);
  if (!text) return text.error();
  auto directory = settings::load_directory(file);
  if (!directory) return directory.error();
  ImportTarget target{std::move(directory).value(), {}, {}};
  target.apply = [file, text = std::move(text).value()](
                     const Directory& before, const tables::ImportPlan& plan) -> Result<void> {
    const auto now = read_file_up_to(file, directory_file_bytes_max);
    if (!now || *now != text) return changed_meanwhile();
    Directory next = plan.directory;
    next.version = before.version;  // a founding directory is version 1
    std::error_code failed;
    const auto path = std::filesystem::canonical(file, failed);  // a link stays a link
    return replace_with_backup(failed ? std::filesystem::path(file) : path,
                               settings::write_directory(next));
  };
  return target;
}

}  // namespace vigie::cli
