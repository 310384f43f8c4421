# Vigie's modules in dependency order (ARCHITECTURE.md). A module can include only the modules that it
# declares, and these must be declared above it; ops/cmake/VigieModule.cmake enforces both rules.
cmake_minimum_required(VERSION 4.4)
project(vigie VERSION 0.4.0 LANGUAGES C CXX ASM)

option(BUILD_TESTING "Build the tests, the simulator, the checker and the benchmarks" ON)
option(CMAKE_UNITY_BUILD "Compile each module as one unit, which is several times faster" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
set(VIGIE_SANITIZE "" CACHE STRING "Sanitizers to build with, as for -fsanitize=")
set_property(GLOBAL PROPERTY GLOBAL_DEPENDS_NO_CYCLES ON)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # Vigie has no C++ modules, and a scanned source cannot join a unity build
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/ops/cmake")
include(VigieToolchain)
include(VigieFlags)
include(VigieCompile)
include(VigieModule)
include(VigiePages)

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(absl REQUIRED)
find_package(CapnProto REQUIRED)
find_package(RocksDB REQUIRED)
find_package(cppzmq REQUIRED)
find_package(prometheus-cpp REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(tomlplusplus REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED)
pkg_check_modules(systemd REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(tcmalloc REQUIRED IMPORTED_TARGET libtcmalloc_minimal)
pkg_check_modules(sodium REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(httplib REQUIRED IMPORTED_TARGET cpp-httplib)
target_link_libraries(PkgConfig::httplib INTERFACE OpenSSL::Crypto)  # its header calls OpenSSL on Debian 13
pkg_check_modules(curl REQUIRED IMPORTED_TARGET libcurl>=7.87)
pkg_check_modules(qrencode REQUIRED IMPORTED_TARGET libqrencode)
find_path(JWT_INCLUDE_DIR jwt/algorithm.hpp REQUIRED)
pkg_check_modules(oath REQUIRED IMPORTED_TARGET liboath)
find_library(ZXCVBN_LIBRARY zxcvbn REQUIRED)
pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(utf8proc REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc icu-i18n)
pkg_check_modules(edit REQUIRED IMPORTED_TARGET libedit)
pkg_check_modules(pugixml REQUIRED IMPORTED_TARGET pugixml)
pkg_check_modules(pdf REQUIRED IMPORTED_TARGET pangocairo fontconfig freetype2 libqpdf)
pkg_check_modules(zip REQUIRED IMPORTED_TARGET libzip)
# Not through pkg-config: on Debian 13 that adds minizip, whose zip.h hides libzip's.
find_library(XLSXWRITER_LIBRARY xlsxwriter REQUIRED)
find_library(CSV_LIBRARY csv REQUIRED)
pkg_check_modules(ical REQUIRED IMPORTED_TARGET libical)

# Messages: value types, the wire format, calendars, text encodings and HL7. None of them does I/O.
vigie_module(messages/types FOLDERS base protocol node)
include(VigieSchema)
vigie_module(messages/codec DEPS messages/types PRIVATE_DEPS messages/schema
             EXTERNAL CapnProto::capnp PkgConfig::xxhash)
vigie_module(messages/calendar DEPS messages/types)
vigie_module(messages/support DEPS messages/types PRIVATE_DEPS messages/calendar
             EXTERNAL PkgConfig::sodium PUBLIC_EXTERNAL fmt::fmt)
set(VIGIE_SUPPORT vigie_messages_support)
vigie_module(messages/encoding PRIVATE_DEPS messages/types EXTERNAL PkgConfig::icu)
vigie_module(messages/replies DEPS messages/types PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
include(VigieReplies)
vigie_module(messages/clinical DEPS messages/types EXTERNAL PkgConfig::utf8proc)
include(VigieLexicon)
vigie_module(messages/identity DEPS messages/types)
vigie_module(messages/hl7 FOLDERS text syntax terms payload orders engines reports
             DEPS messages/types messages/encoding messages/clinical messages/identity PRIVATE_DEPS messages/calendar
             EXTERNAL PkgConfig::sodium PkgConfig::utf8proc PkgConfig::pugixml)

# Cores: deterministic logic without clocks, threads or I/O.
vigie_module(actors/core/routing DEPS messages/types PUBLIC_EXTERNAL absl::btree absl::inlined_vector)
vigie_module(actors/core/room FOLDERS rules/orders rules/imaging rules/dispatch rules/reporting rules/delivery
                                      rules/federation local replay rules state
             DEPS messages/types messages/identity actors/core/routing
             EXTERNAL PkgConfig::xxhash PkgConfig::sodium)
vigie_module(actors/core/kpi DEPS messages/types actors/core/room)
vigie_module(messages/workflow DEPS messages/replies PRIVATE_DEPS messages/calendar messages/hl7
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(actors/core/delivery DEPS messages/types messages/calendar messages/hl7 PRIVATE_DEPS messages/workflow
             EXTERNAL PkgConfig::sodium)
vigie_module(actors/core/views DEPS messages/replies actors/core/room
             PRIVATE_DEPS messages/hl7 messages/support actors/core/delivery)
vigie_module(actors/core/search FOLDERS workload research
             DEPS messages/types actors/core/room actors/core/views actors/core/kpi
             PRIVATE_DEPS messages/calendar messages/hl7 messages/workflow
             EXTERNAL PkgConfig::utf8proc PkgConfig::sodium)
vigie_module(actors/core/replica DEPS messages/types EXTERNAL PkgConfig::xxhash)
vigie_module(actors/core/transport DEPS messages/types)
vigie_module(actors/core/budget DEPS messages/types)
vigie_module(actors/core/subscription DEPS messages/types)

# Storage.
vigie_module(storage/files DEPS messages/types)
vigie_module(storage/journal DEPS messages/types EXTERNAL PkgConfig::sodium)
vigie_module(storage/memory DEPS storage/journal)
vigie_module(storage/wal DEPS storage/journal EXTERNAL RocksDB::rocksdb-shared)
vigie_module(storage/rocks DEPS storage/journal storage/wal EXTERNAL RocksDB::rocksdb-shared)
vigie_module(storage/search DEPS messages/types PRIVATE_DEPS storage/wal
             EXTERNAL RocksDB::rocksdb-shared Threads::Threads)

# Logs and metrics.
vigie_module(ops/telemetry DEPS messages/types EXTERNAL spdlog::spdlog)
include(VigieVersion)
vigie_module(ops/exporter DEPS ops/telemetry EXTERNAL prometheus-cpp::core PkgConfig::httplib)

# Configuration.
vigie_module(config/settings DEPS messages/types PRIVATE_DEPS messages/calendar messages/codec
             EXTERNAL tomlplusplus::tomlplusplus OpenSSL::Crypto)
vigie_module(config/zones DEPS messages/types messages/calendar)

# CAF actors, which drive the cores. nodes/site connects the room (host) to the supervisor and its children.
vigie_module(actors/loop DEPS messages/types PUBLIC_EXTERNAL caf_core)
vigie_module(actors/host FOLDERS base cluster storage clients queries alone actor
             DEPS messages/types messages/codec actors/core/room actors/core/views actors/core/kpi
             actors/core/search actors/core/replica actors/core/transport actors/core/budget storage/journal
             ops/telemetry PRIVATE_DEPS actors/loop actors/core/delivery messages/workflow
             EXTERNAL PkgConfig::sodium Threads::Threads ZLIB::ZLIB
             PUBLIC_EXTERNAL caf_core)

vigie_module(actors/role DEPS actors/core/subscription actors/loop)
vigie_module(actors/reader DEPS actors/role)
vigie_module(actors/regulator DEPS actors/role PRIVATE_DEPS actors/core/room)
vigie_module(actors/queue DEPS actors/role PUBLIC_EXTERNAL absl::btree)
vigie_module(actors/delivery DEPS messages/types actors/core/delivery PRIVATE_DEPS actors/loop ops/telemetry
             PUBLIC_EXTERNAL caf_core)
vigie_module(actors/supervisor DEPS messages/types actors/delivery
             PRIVATE_DEPS actors/reader actors/regulator actors/queue ops/telemetry)

# Network adapters and programs.
vigie_module(nodes/dns EXTERNAL Threads::Threads)
vigie_module(nodes/link DEPS messages/types PRIVATE_DEPS actors/core/budget nodes/dns
             EXTERNAL cppzmq libzmq PkgConfig::sodium)
vigie_module(nodes/http_client DEPS messages/types EXTERNAL PkgConfig::curl)
vigie_module(nodes/search DEPS actors/core/search storage/journal storage/search)
# The audit trail's files: the node writes them, and the command line reads and verifies them.
vigie_module(nodes/audit DEPS messages/replies ops/telemetry PRIVATE_DEPS messages/calendar messages/hl7
             actors/core/search EXTERNAL PkgConfig::sodium nlohmann_json::nlohmann_json Threads::Threads)
# Reports as PDF. Only the program links Pango, Cairo and qpdf; the module runs it.
vigie_module(nodes/pdf DEPS messages/types actors/core/delivery)
vigie_program(vigie-pdf nodes/pdf/program DEPS nodes/pdf ops/telemetry storage/files
              EXTERNAL PkgConfig::pdf PkgConfig::pugixml)
# From HL7 messages to commands, and the MLLP sockets that carry them.
vigie_module(nodes/hospital FOLDERS plan memory intake alone
             DEPS messages/replies config/settings ops/telemetry messages/hl7 actors/core/delivery
             actors/core/room PRIVATE_DEPS config/zones messages/workflow storage/files EXTERNAL PkgConfig::sodium)
vigie_module(nodes/mllp DEPS messages/types config/settings ops/telemetry messages/hl7 actors/core/delivery
             nodes/dns nodes/hospital nodes/pdf PRIVATE_DEPS storage/files EXTERNAL OpenSSL::SSL Threads::Threads)
vigie_module(nodes/client DEPS messages/types config/settings nodes/link PRIVATE_DEPS messages/codec storage/files
             messages/workflow EXTERNAL cppzmq libzmq nlohmann_json::nlohmann_json PkgConfig::sodium)
vigie_module(nodes/invitation DEPS messages/types PRIVATE_DEPS actors/core/room config/settings nodes/link)

vigie_module(nodes/site DEPS config/settings
             PRIVATE_DEPS messages/codec messages/hl7 messages/workflow actors/core/room actors/core/kpi
                          actors/loop actors/host actors/supervisor nodes/hospital nodes/audit storage/files
                          storage/rocks nodes/search nodes/link nodes/mllp ops/telemetry ops/exporter config/zones)
vigie_program(vigied nodes/vigied DEPS nodes/site ops/telemetry EXTERNAL CLI11::CLI11 PkgConfig::systemd)
if(NOT VIGIE_SANITIZE)
  target_link_libraries(vigied PRIVATE PkgConfig::tcmalloc)  # a tenth less processor time under load
  target_compile_definitions(vigied PRIVATE VIGIE_TCMALLOC)
endif()

# Generated pasts, for the demonstration and `ops/check life`.
vigie_module(nodes/history DEPS actors/core/room storage/journal PRIVATE_DEPS storage/rocks
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)

# The command line.
vigie_module(nodes/vigie/common DEPS messages/replies messages/codec messages/hl7 config/settings config/zones nodes/link nodes/client
             storage/files PRIVATE_DEPS messages/workflow PUBLIC_EXTERNAL CLI11::CLI11 nlohmann_json::nlohmann_json PkgConfig::sodium)
vigie_module(nodes/vigie/terminal DEPS nodes/vigie/common EXTERNAL PkgConfig::edit)
vigie_module(nodes/vigie/text DEPS nodes/vigie/common nodes/vigie/terminal actors/core/room messages/workflow)
vigie_module(nodes/vigie/console DEPS nodes/vigie/text)
vigie_module(nodes/vigie/query DEPS nodes/vigie/text nodes/audit
             PRIVATE_DEPS messages/calendar storage/rocks nodes/mllp)
vigie_module(nodes/vigie/admin DEPS nodes/vigie/text nodes/hospital
             PRIVATE_DEPS nodes/history nodes/invitation nodes/mllp actors/core/search actors/core/replica storage/rocks)
include(VigieSamples)
vigie_module(nodes/vigie/journal DEPS nodes/vigie/common actors/core/room actors/core/kpi actors/core/replica
             storage/rocks)
vigie_program(vigie nodes/vigie DEPS nodes/vigie/console nodes/vigie/query nodes/vigie/admin nodes/vigie/journal)

# Spreadsheets, and the subcommands that `vigie` leaves to `vigie-data`. Neither vigied nor vigie links any of it.
vigie_module(nodes/office/capacity FOLDERS replay DEPS messages/replies
             PRIVATE_DEPS actors/core/room actors/core/kpi messages/calendar config/zones
             EXTERNAL Threads::Threads PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(nodes/office/sheets DEPS messages/types PRIVATE_DEPS messages/calendar messages/encoding
             EXTERNAL PkgConfig::utf8proc PkgConfig::zip PkgConfig::pugixml ${XLSXWRITER_LIBRARY} ${CSV_LIBRARY})
vigie_module(nodes/office/tables FOLDERS cells columns layout review
             DEPS messages/replies messages/calendar nodes/office/sheets
             PRIVATE_DEPS messages/codec messages/encoding messages/workflow config/settings config/zones
             EXTERNAL PkgConfig::utf8proc PkgConfig::ical PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(nodes/office/service_report DEPS messages/replies nodes/office/sheets
             PRIVATE_DEPS messages/calendar config/zones messages/workflow
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_program(vigie-data nodes/vigie/data FOLDERS tables capacity research
              DEPS nodes/office/capacity nodes/vigie/admin nodes/office/service_report actors/core/search
                   nodes/vigie/common nodes/office/sheets nodes/office/tables nodes/audit ops/telemetry)

# The web board: a client of the nodes that serves browsers.
vigie_module(nodes/board/http DEPS messages/types config/settings
             EXTERNAL OpenSSL::SSL ZLIB::ZLIB nlohmann_json::nlohmann_json)
vigie_module(nodes/board/json DEPS messages/codec messages/schema messages/calendar messages/hl7 actors/core/views
             messages/workflow nodes/board/http
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json CapnProto::capnp-json PkgConfig::sodium)
vigie_module(nodes/board/store DEPS nodes/board/json nodes/board/http nodes/link storage/files PRIVATE_DEPS ops/telemetry
             EXTERNAL PkgConfig::oath ${ZXCVBN_LIBRARY})
vigie_module(nodes/board/exams DEPS nodes/board/store nodes/hospital nodes/pdf)
vigie_module(nodes/board/oidc DEPS nodes/board/http nodes/board/store PRIVATE_DEPS nodes/http_client
             EXTERNAL PkgConfig::qrencode OpenSSL::Crypto)
vigie_program(vigie-board nodes/board FOLDERS connection login routes
              DEPS nodes/invitation nodes/office/capacity nodes/office/service_report
                   nodes/board/oidc nodes/board/http nodes/board/exams config/settings config/zones nodes/client nodes/audit
              nodes/office/tables ops/telemetry ops/exporter EXTERNAL CLI11::CLI11 PkgConfig::systemd)
add_dependencies(vigie-board vigie-pdf)
vigie_api_description(nodes/board/api "${CMAKE_BINARY_DIR}/openapi.json")
vigie_pages(vigie-board nodes/board/pages "${CMAKE_BINARY_DIR}/openapi.json")

# The PACS gateway: another client of the nodes. Neither vigied nor vigie links any of it.
vigie_module(nodes/pacs/tracker DEPS messages/types PRIVATE_DEPS messages/hl7 actors/core/room)
vigie_module(config/settings/pacs DEPS config/settings EXTERNAL tomlplusplus::tomlplusplus)
vigie_module(nodes/pacs/qido DEPS nodes/pacs/tracker config/settings/pacs nodes/http_client PRIVATE_DEPS messages/replies)
# DCMTK is named and not looked for, so that everything else configures and builds without it (ops/setup --images).
vigie_module(nodes/pacs/cfind DEPS nodes/pacs/tracker config/settings/pacs PRIVATE_DEPS messages/hl7
             EXTERNAL dcmtls dcmnet dcmdata oflog ofstd OpenSSL::SSL Threads::Threads)
vigie_program(vigie-pacs nodes/pacs DEPS nodes/pacs/qido nodes/pacs/cfind nodes/client nodes/hospital messages/codec
              ops/telemetry ops/exporter messages/replies EXTERNAL PkgConfig::systemd)

if(BUILD_TESTING)
  include(tests/suite.cmake)
endif()
include(VigieInstall)

# Without optimisation these compile in several units, so that a change to one rule or route recompiles only a part.
set_target_properties(vigie_actors_core_room PROPERTIES UNITY_BUILD_BATCH_SIZE 22)
set_target_properties(vigie-board PROPERTIES UNITY_BUILD_BATCH_SIZE 12)

# `tested`: where the simulator and the randomised tests spend their time. `hot`: the rest of a command's path.
set(tested messages_types messages_codec messages_encoding messages_clinical messages_identity messages_hl7
           actors_core_routing actors_core_room actors_core_replica
           actors_core_transport actors_host storage_journal storage_memory storage_wal
           messages_support actors_core_subscription nodes_office_capacity tests_sim tests_verify_linear)
set(hot actors_core_kpi actors_core_search actors_reader actors_regulator actors_queue
        actors_supervisor actors_loop nodes_audit nodes_link nodes_client nodes_site storage_rocks
        storage_search nodes_search tests_sim_night)
list(TRANSFORM tested PREPEND vigie_)
list(TRANSFORM hot PREPEND vigie_)
vigie_compile(TESTED ${tested} HOT ${hot} vigie-bench UNOPTIMISED
              "^vigie(_nodes_vigie_.*|-(data|scenarios|sim|pdf|hl7|forge|history|journal-dump|fuzz-seeds|example.*|reader-probe|faulty-client))?$")
