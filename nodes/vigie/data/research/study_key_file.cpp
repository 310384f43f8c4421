#include "nodes/vigie/data/research/study_key_file.hpp"

#include <sodium/randombytes.h>

#include <fstream>

#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

constexpr std::uintmax_t study_key_bytes_max = 1024;

Error unusable_study_key(Errc code, const std::string& cause) {
  return {code, cause + "\nGenerate a key with: vigie export --new-key FILE --study NAME"};
}

}  // namespace

Result<search::StudyKey> create_study_key(const std::filesystem::path& file,
                                          const std::string& study) {
  search::StudyKey::Secret secret{};
  randombytes_buf(secret.data(), secret.size());
  auto key = search::StudyKey::of(study, secret);
  if (!key) return key;
  files::NewFile written;
  if (const auto begun = written.begin(file); !begun) return begun.error();
  written.out() << "study " << key->study() << "\nsecret " << key->secret_text() << '\n';
  if (const auto kept = written.commit(); !kept) return kept.error();
  return key;
}

Result<search::StudyKey> read_study_key(const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::file_status status = fs::status(file, ignored);
  std::ifstream in;
  if (fs::is_regular_file(status)) in.open(file);
  if (!in.is_open()) {  // the argument is not repeated, since it may be a secret
    return unusable_study_key(
        Errc::not_found, "KEY is not a readable file; it names a study's key file, not a password");
  }
  std::string study_label, study, secret_label, secret, rest;
  if (fs::file_size(file, ignored) <= study_key_bytes_max) {
    in >> study_label >> study >> secret_label >> secret >> rest;
  }
  if (study_label != "study" || secret_label != "secret" || !rest.empty()) {
    return unusable_study_key(Errc::bad_value, file.string() + ": not a study's key file");
  }
  auto key = search::StudyKey::of(study, secret);
  if (!key) return unusable_study_key(Errc::bad_value, file.string() + ": " + key.error().what);
  if ((status.permissions() & (fs::perms::group_all | fs::perms::others_all)) != fs::perms::none) {
    return bad_value(file.string() + ": other users have access to this key; run chmod 600 on it");
  }
  return key;
}

}  // namespace vigie::cli
