// Reads and writes the keys of a [[feed]] that carries an AI engine's results.
#pragma once

#include "config/settings/feed_settings.hpp"
#include "config/settings/table_reader.hpp"
#include "config/settings/toml_writer.hpp"

namespace vigie::settings {

/// Sets `feed.engine` if the table has the key `engine`.
void read_feed_engine(TableReader& reader, FeedSettings& feed);

/// The keys of the [[feed]] itself, and then, after its other tables, its [[feed.finding]] tables.
void write_engine_keys(TomlWriter& out, const FeedEngine& engine);
void write_finding_rules(TomlWriter& out, const FeedEngine& engine);

}  // namespace vigie::settings
