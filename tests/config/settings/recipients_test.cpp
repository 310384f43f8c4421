#include "config/settings/recipients.hpp"

#include <gtest/gtest.h>

#include "tests/config/settings/folder.hpp"

namespace vigie::settings {
namespace {

FeedSettings feed_with_results() {
  FeedSettings feed;
  feed.name = "ris";
  feed.establishments = {"ch-die"};
  feed.results = ResultsAddress{};
  return feed;
}

TEST(Recipients, AFeedWithResultsMustBeARecipient) {
  FeedSettings feed = feed_with_results();
  EXPECT_TRUE(recipient_faults({feed}, "lyon", {{"ch-die", {"lyon"}, {"ris"}}}).empty());
  const auto faults = recipient_faults({feed}, "lyon", {{"ch-die", {"nantes"}, {"dpi"}}});
  ASSERT_EQ(faults.size(), 1u);
  EXPECT_TRUE(faults[0].is_error);
  EXPECT_NE(faults[0].text.find(R"(recipients = ["dpi", "ris"])"), std::string::npos);
  feed.trial = true;
  EXPECT_TRUE(recipient_faults({feed}, "lyon", {{"ch-die", {"lyon"}, {}}}).empty());
}

TEST(Recipients, AnUnservedRecipientIsAnErrorOnlyWhereThatIsCertain) {
  const auto is_error = [](const std::vector<FeedSettings>& feeds,
                           std::vector<std::string> entry_nodes) {
    return recipient_faults(feeds, "lyon", {{"ch-die", std::move(entry_nodes), {"ris"}}})
        .at(0)
        .is_error;
  };
  EXPECT_TRUE(is_error({}, {"lyon"}));
  EXPECT_FALSE(is_error({}, {"lyon", "nantes"}));
  FeedSettings deaf = feed_with_results();
  deaf.results.reset();
  EXPECT_TRUE(is_error({deaf}, {"lyon", "nantes"}));
  EXPECT_TRUE(recipient_faults({}, "lyon", {{"ch-die", {"nantes"}, {"ris"}}}).empty());
}

TEST(Recipients, TheNodesCopyOfTheRoutesIsReadBack) {
  const Folder folder;
  SiteSettings site;
  site.data_dir = folder.path();
  EXPECT_FALSE(load_routes(site));
  const ReportRoutes routes = {{"ch-die", {"lyon", "nantes"}, {"ris", "dpi"}},
                               {"ch-apt", {"lyon"}, {}}};
  folder.write(std::string(routes_file_name), write_routes(routes));
  EXPECT_EQ(load_routes(site), routes);
}

}  // namespace
}  // namespace vigie::settings
