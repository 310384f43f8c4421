// The release and commit of this build, for --version, the status, logs and vigie_build_info.
// ops/cmake/VigieVersion.cmake generates the values.
#pragma once

#include <string>

namespace vigie::telemetry {

/// The release with its commit, such as "0.1.0+ae0fd97". Only the release if the commit is unknown.
std::string version();

/// The first seven characters of the commit's hash. Empty if the source tree does not record it.
std::string commit();

}  // namespace vigie::telemetry
