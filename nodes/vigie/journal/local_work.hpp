// What a centre that worked alone has not handed over yet. It is beside the data directory, so the
// subcommands that copy or replace that directory must mention it.
#pragma once

#include <filesystem>
#include <string>

namespace vigie::cli {

/// "the exams and HL7 messages in DIR (exams: 3, messages: 1)". Empty if there is
/// neither a local room nor a stored message. The node may be running.
std::string local_work_text(const std::filesystem::path& data_dir);

}  // namespace vigie::cli
