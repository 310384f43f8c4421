#include "config/settings/values.hpp"

#include <gtest/gtest.h>

#include <tuple>

namespace vigie::settings {
namespace {

TEST(Values, DurationsHaveAUnitAndAreWhole) {
  EXPECT_EQ(parse_duration("250 ms"), 250_ms);
  EXPECT_EQ(parse_duration("30s"), 30_s);
  EXPECT_EQ(parse_duration("90 min"), 90_min);
  EXPECT_EQ(parse_duration("12 h"), 12_h);
  for (const char* bad : {"", "12", "h", "-1 s", "1.5 h", "1  s", "1 s ", "1 day", "99999999 h"}) {
    EXPECT_FALSE(parse_duration(bad)) << bad;
  }
  EXPECT_EQ(duration_text(90_min), "90 min");
  EXPECT_EQ(duration_text(120_min), "2 h");
  EXPECT_EQ(duration_text(1500_ms), "1500 ms");
  EXPECT_EQ(duration_text(0_ms), "0 ms");
}

TEST(Values, SizesHaveAUnit) {
  EXPECT_EQ(parse_size("64 KiB"), 65536u);
  EXPECT_EQ(parse_size("1 GiB"), 1u << 30);
  for (const char* bad : {"64", "64 KB", "-1 KiB", "2000 GiB", "99999999999999999999 KiB"}) {
    EXPECT_FALSE(parse_size(bad)) << bad;
  }
  EXPECT_EQ(size_text(4 * 1024 * 1024), "4 MiB");
}

TEST(Values, ListenersAreIpv4AddressesAndPorts) {
  EXPECT_EQ(parse_listen("127.0.0.1:80"), (Endpoint{"127.0.0.1", 80}));
  EXPECT_EQ(parse_listen("127.0.0.1:0", true), (Endpoint{"127.0.0.1", 0}));
  for (const char* bad : {"127.0.0.1", "127.0.0.1:0", "127.0.0.1:65536", "localhost:80", ":80",
                          "256.0.0.1:80", "127.0.0.1:8o", "127.0.0.1:-1", "127.0.0.1: 80"}) {
    EXPECT_FALSE(parse_listen(bad)) << bad;
  }
}

TEST(Values, WhatIsConnectedToMayHaveAName) {
  EXPECT_EQ(parse_connect("lyon.example.org:7401"), (Endpoint{"lyon.example.org", 7401}));
  EXPECT_EQ(parse_connect("10.0.0.1:7401"), (Endpoint{"10.0.0.1", 7401}));
  for (const char* bad : {"lyon", "-x:1", "a b:1", "999.1.1.1:1", "lyon:0"}) {
    EXPECT_FALSE(parse_connect(bad)) << bad;
  }
}

TEST(Values, Ipv6AddressesStandInBracketsAndHaveOneSpelling) {
  EXPECT_EQ(parse_listen("[::1]:7100"), (Endpoint{"::1", 7100}));
  EXPECT_EQ(text_of(*parse_connect("[2001:DB8:0::0:1]:7401")), "[2001:db8::1]:7401");
  EXPECT_EQ(parse_connect("[::ffff:10.0.0.1]:1"), (Endpoint{"10.0.0.1", 1}));
  for (const char* bad : {"::1:7100", "[::1]", "[::1]:", "[::1:7100", "[]:1", "[10.0.0.1]:1",
                          "[lyon]:1", "[fe80::1%eth0]:1", "[:1"}) {
    EXPECT_FALSE(parse_connect(bad)) << bad;
  }
}

TEST(Values, LoopbackAndWildcardAddressesAreRecognisedInEverySpelling) {
  for (const char* text : {"127.9.9.9:1", "[0:0::1]:1", "[::ffff:127.0.0.1]:1", "localhost:1"}) {
    EXPECT_TRUE(is_loopback(*parse_connect(text))) << text;
  }
  for (const char* text : {"127.example.org:1", "[::2]:1", "[::]:1", "10.0.0.1:1"}) {
    EXPECT_FALSE(is_loopback(*parse_connect(text))) << text;
  }
  for (const char* text : {"0.0.0.0:1", "[0::0]:1", "[::ffff:0.0.0.0]:1"}) {
    EXPECT_TRUE(is_any_address(*parse_listen(text))) << text;
  }
}

TEST(Values, AnIpv6NetworkHoldsExactlyTheAddressesWithItsPrefix) {
  for (unsigned prefix = 1; prefix <= 128; ++prefix) {
    const auto network = parse_network("8000::/" + std::to_string(prefix));
    ASSERT_TRUE(network) << prefix;
    EXPECT_EQ(parse_network(text_of(*network)), network);
    for (unsigned bit = 0; bit < 128; ++bit) {
      Ipv6Address other = *network->ipv6;
      other[bit / 8] = static_cast<std::uint8_t>(other[bit / 8] ^ (0x80u >> bit % 8));
      EXPECT_EQ(network->contains(other), bit >= prefix) << prefix << ' ' << bit;
    }
    EXPECT_FALSE(network->contains(std::uint32_t{0}));
  }
  for (const char* bad :
       {"::/0", "2001:db8::1/64", "::1/129", "[::1]/128", "::ffff:10.0.0.0/120"}) {
    EXPECT_FALSE(parse_network(bad)) << bad;
  }
}

TEST(Values, AnIpv4NetworkHoldsItsMappedAddressesAndNoOtherIpv6Address) {
  const Network network = *parse_network("10.8.4.0/24");
  Ipv6Address address{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 10, 8, 4, 7};
  EXPECT_TRUE(network.contains(address));
  address[0] = 0x20;
  EXPECT_FALSE(network.contains(address));
}

TEST(Values, NetworksHoldTheirAddresses) {
  const auto network = parse_network("10.8.4.0/24");
  ASSERT_TRUE(network);
  EXPECT_TRUE(network->contains(0x0a0804ffu));
  EXPECT_FALSE(network->contains(0x0a080500u));
  EXPECT_EQ(text_of(*network), "10.8.4.0/24");
  EXPECT_TRUE(parse_network("10.8.4.1")->contains(0x0a080401u));
  for (const char* bad : {"0.0.0.0/0", "10.8.4.1/24", "10.8.4.0/33", "10.8.4/24", "ten/8", ""}) {
    EXPECT_FALSE(parse_network(bad)) << bad;
  }
}

TEST(Values, AMomentIsADayOrAMinuteWithItsOffset) {
  const UtcTime day = *utc_midnight(2027, 6, 30);
  EXPECT_EQ(parse_day_or_moment("2027-06-30"), day);
  EXPECT_EQ(parse_day_or_moment("2027-06-30T12:05Z"), day + 12_h + 5_min);
  EXPECT_EQ(parse_day_or_moment("2027-06-30T12:05:00+02:00"), day + 10_h + 5_min);
  EXPECT_EQ(parse_day_or_moment("2027-06-30T22:00-04:30"), day + 26_h + 30_min);
  for (const UtcTime time : {day, day + 18_h}) {
    EXPECT_EQ(parse_day_or_moment(day_or_moment_text(time)), time);
  }
  for (const char* bad :
       {"", "2027", "2027-6-30", "2027-06-31", "1969-06-30", "2027-06-30T", "2027-06-30 12:05Z",
        "2027-06-30T12:05", "2027-06-30T12:05:30Z", "2027-06-30T24:00Z", "2027-06-30T12:05+2",
        "2027-06-30T12:05 02:00", "2027-06-30T1:05Z", "demain", "-027-06-30"}) {
    EXPECT_FALSE(parse_day_or_moment(bad)) << bad;
  }
}

TEST(Values, PublicKeysAreZ85OrHexadecimal) {
  // ZeroMQ RFC 32: 86 4F D2 6F B5 59 F7 5B is HelloWorld.
  PublicKey key{};
  const std::uint8_t hello[] = {0x86, 0x4f, 0xd2, 0x6f, 0xb5, 0x59, 0xf7, 0x5b};
  for (std::size_t i = 0; i < key.size(); ++i) key[i] = hello[i % 8];
  const std::string z85 = "HelloWorldHelloWorldHelloWorldHelloWorld";
  EXPECT_EQ(text_of(key), z85);
  EXPECT_EQ(parse_public_key(z85), key);
  EXPECT_EQ(parse_public_key("864fd26fb559f75b864fd26fb559f75b864fd26fb559f75b864fd26fb559f75b"),
            key);
  EXPECT_FALSE(parse_public_key("HelloWorld"));
  EXPECT_FALSE(parse_public_key(std::string(40, '"')));
  EXPECT_FALSE(parse_public_key(std::string(40, '#'))) << "a group above 2^32 - 1";
  EXPECT_FALSE(parse_public_key(std::string(64, 'g')));
}

TEST(Values, AMistypedNumberDoesNotHaveItsCheckDigit) {
  for (const char* number : {"300017985", "2A0000014", "2B0000020", "99900000011"}) {
    EXPECT_TRUE(has_check_digit(number)) << number;
  }
  for (const char* number : {"300017958", "300017984", "2A0000020", "99900000012"}) {
    EXPECT_FALSE(has_check_digit(number)) << number;
  }
  EXPECT_EQ(with_check_digit("30001798"), "300017985");
}

TEST(Values, NumbersOfPlacesAndPeople) {
  EXPECT_TRUE(is_finess("300017985"));
  EXPECT_TRUE(is_finess("2A0000014"));
  EXPECT_FALSE(is_finess("30001798"));
  EXPECT_FALSE(is_finess("3000179855"));
  EXPECT_TRUE(is_rpps("99900000001"));
  EXPECT_FALSE(is_rpps("9990000000"));
  EXPECT_EQ(parse_rpps("99900000011"), "99900000011");
  EXPECT_EQ(parse_rpps("899900000011"), "99900000011") << "PS_IdNat";
  EXPECT_FALSE(parse_rpps("799900000011"));
  EXPECT_TRUE(is_name("ch-gap"));
  EXPECT_FALSE(is_name("CH Gap"));
  EXPECT_FALSE(is_name("-a"));
  EXPECT_FALSE(is_name(std::string(33, 'a')));
}

TEST(Values, QuotedTextEndsNoLine) { EXPECT_EQ(in_quotes("a\"b\\c\n"), "\"a\\\"b\\\\c\\u000a\""); }

TEST(Values, DaysAreReadAsTheyAreWritten) {
  for (const auto& [year, month, day, text] : {std::tuple{1970, 1u, 1u, "1970-01-01"},
                                               {2028, 2u, 29u, "2028-02-29"},
                                               {2026, 11u, 22u, "2026-11-22"},
                                               {9999, 12u, 31u, "9999-12-31"}}) {
    const auto midnight = utc_midnight(year, month, day);
    ASSERT_TRUE(midnight) << text;
    EXPECT_EQ(date_text(*midnight), text);
    EXPECT_EQ(date_text(*midnight + 24_h - 1_ms), text);
  }
  EXPECT_FALSE(utc_midnight(2026, 2, 29));
  EXPECT_FALSE(utc_midnight(2026, 13, 1));
  EXPECT_FALSE(utc_midnight(1969, 12, 31));
}

}  // namespace
}  // namespace vigie::settings
