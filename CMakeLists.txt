# Vigie's modules in dependency order (ARCHITECTURE.md). A module can include only the modules that it
# declares, and these must be declared above it; ops/cmake/VigieModule.cmake enforces both rules.
cmake_minimum_required(VERSION 3.25)
project(vigie VERSION 0.1.0 LANGUAGES C CXX ASM)

set(VIGIE_SANITIZE "" CACHE STRING "Sanitizers to build with, as for -fsanitize=")
set_property(GLOBAL PROPERTY GLOBAL_DEPENDS_NO_CYCLES ON)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/ops/cmake")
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
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(tomlplusplus REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(GTest REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(date REQUIRED)
find_package(ZLIB REQUIRED)
find_package(Boost 1.74 REQUIRED)
pkg_check_modules(systemd REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(tcmalloc REQUIRED IMPORTED_TARGET libtcmalloc_minimal)
pkg_check_modules(sodium REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(httplib REQUIRED IMPORTED_TARGET cpp-httplib)
pkg_check_modules(curl REQUIRED IMPORTED_TARGET libcurl>=7.87)
pkg_check_modules(qrencode REQUIRED IMPORTED_TARGET libqrencode)
find_path(JWT_INCLUDE_DIR jwt/algorithm.hpp REQUIRED)
pkg_check_modules(oath REQUIRED IMPORTED_TARGET liboath)
find_library(ZXCVBN_LIBRARY zxcvbn REQUIRED)
pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(utf8proc REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(edit REQUIRED IMPORTED_TARGET libedit)
pkg_check_modules(pugixml REQUIRED IMPORTED_TARGET pugixml)
pkg_check_modules(pdf REQUIRED IMPORTED_TARGET pangocairo fontconfig freetype2 libqpdf)
pkg_check_modules(spreadsheets REQUIRED IMPORTED_TARGET libzip xlsxwriter)
find_library(CSV_LIBRARY csv REQUIRED)
pkg_check_modules(ical REQUIRED IMPORTED_TARGET libical)
enable_testing()

# Messages: value types, the wire format, calendars and HL7. None of them does I/O.
vigie_module(messages/types FOLDERS node)
include(VigieSchema)
vigie_module(messages/codec DEPS messages/types PRIVATE_DEPS messages/schema
             EXTERNAL CapnProto::capnp PkgConfig::xxhash)
vigie_module(messages/calendar DEPS messages/types PUBLIC_EXTERNAL date::date)
vigie_module(messages/hl7 FOLDERS text syntax terms payload orders engines reports
             DEPS messages/types PRIVATE_DEPS messages/calendar
             EXTERNAL PkgConfig::sodium PkgConfig::utf8proc PkgConfig::pugixml)

# Cores: deterministic logic without clocks, threads or I/O.
vigie_module(actors/core/routing DEPS messages/types PUBLIC_EXTERNAL absl::btree absl::inlined_vector)
vigie_module(actors/core/room FOLDERS rules local DEPS messages/types actors/core/routing
             EXTERNAL PkgConfig::xxhash PkgConfig::sodium)
vigie_module(actors/core/kpi DEPS messages/types actors/core/room)
vigie_module(actors/core/views DEPS messages/types actors/core/room PRIVATE_DEPS messages/calendar
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(actors/core/presentation DEPS messages/types PRIVATE_DEPS messages/hl7
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(actors/core/search FOLDERS workload research
             DEPS messages/types actors/core/room actors/core/views actors/core/kpi
             PRIVATE_DEPS messages/calendar messages/hl7 EXTERNAL PkgConfig::utf8proc PkgConfig::sodium)
vigie_module(actors/core/replica DEPS messages/types EXTERNAL PkgConfig::xxhash)
vigie_module(actors/core/transport DEPS messages/types)
vigie_module(actors/core/subscription DEPS messages/types)
vigie_module(actors/core/delivery DEPS messages/types messages/calendar messages/hl7
             EXTERNAL PkgConfig::sodium)

# Storage.
vigie_module(storage/journal DEPS messages/types EXTERNAL PkgConfig::sodium)
vigie_module(storage/memory DEPS storage/journal)
vigie_module(storage/wal DEPS storage/journal EXTERNAL RocksDB::rocksdb-shared)
vigie_module(storage/rocks DEPS storage/journal storage/wal EXTERNAL RocksDB::rocksdb-shared)
vigie_module(storage/search DEPS storage/journal actors/core/search PRIVATE_DEPS storage/wal
             EXTERNAL RocksDB::rocksdb-shared Threads::Threads)

# Logs and metrics.
vigie_module(ops/telemetry DEPS messages/types EXTERNAL spdlog::spdlog)
include(VigieVersion)
vigie_module(ops/exporter DEPS ops/telemetry EXTERNAL prometheus-cpp::core PkgConfig::httplib)

# Configuration.
vigie_module(config/settings DEPS messages/types PRIVATE_DEPS messages/calendar messages/codec
             EXTERNAL tomlplusplus::tomlplusplus OpenSSL::Crypto)
vigie_module(config/zones DEPS messages/types messages/calendar EXTERNAL date::date-tz)

# CAF actors, which drive the cores. nodes/site connects the room (host) to the supervisor and its children.
vigie_module(actors/loop DEPS messages/types PUBLIC_EXTERNAL caf_core)
vigie_module(actors/host FOLDERS base cluster storage clients exports local
             DEPS messages/types messages/codec actors/core/room actors/core/views actors/core/kpi
             actors/core/search actors/core/replica actors/core/transport storage/journal ops/telemetry PRIVATE_DEPS actors/loop
             EXTERNAL PkgConfig::sodium Threads::Threads
             PUBLIC_EXTERNAL caf_core)

vigie_module(actors/role DEPS actors/core/subscription actors/loop)
vigie_module(actors/reader DEPS actors/role)
vigie_module(actors/regulator DEPS actors/role)
vigie_module(actors/queue DEPS actors/role PUBLIC_EXTERNAL absl::btree)
vigie_module(actors/delivery DEPS messages/types actors/core/delivery PRIVATE_DEPS actors/loop ops/telemetry
             PUBLIC_EXTERNAL caf_core)
vigie_module(actors/supervisor DEPS messages/types actors/delivery
             PRIVATE_DEPS actors/reader actors/regulator actors/queue ops/telemetry)

# Network adapters and programs.
vigie_module(nodes/link DEPS messages/types EXTERNAL cppzmq libzmq PkgConfig::sodium)
# The audit trail's files: the node writes them, and the command line reads and verifies them.
vigie_module(nodes/audit DEPS messages/types ops/telemetry PRIVATE_DEPS messages/calendar messages/hl7
             actors/core/search EXTERNAL PkgConfig::sodium nlohmann_json::nlohmann_json Threads::Threads)
# Reports as PDF. Only the program links Pango, Cairo and qpdf; the module runs it.
vigie_module(nodes/pdf DEPS messages/types actors/core/delivery)
vigie_program(vigie-pdf nodes/pdf/program DEPS nodes/pdf ops/telemetry EXTERNAL PkgConfig::pdf PkgConfig::pugixml)
# From HL7 messages to commands, and the MLLP sockets that carry them.
vigie_module(nodes/hospital FOLDERS plan intake alone
             DEPS messages/types config/settings ops/telemetry messages/hl7 actors/core/delivery
             actors/core/room PRIVATE_DEPS config/zones EXTERNAL PkgConfig::sodium nlohmann_json::nlohmann_json)
vigie_module(nodes/mllp DEPS messages/types config/settings ops/telemetry messages/hl7 actors/core/delivery
             nodes/hospital nodes/pdf EXTERNAL OpenSSL::SSL Threads::Threads)
vigie_module(nodes/client DEPS messages/types config/settings nodes/link PRIVATE_DEPS messages/codec
             EXTERNAL cppzmq libzmq nlohmann_json::nlohmann_json PkgConfig::sodium)

vigie_module(nodes/site DEPS config/settings
             PRIVATE_DEPS messages/codec messages/hl7 actors/core/room actors/core/kpi
                          actors/loop actors/host actors/supervisor nodes/hospital nodes/audit
                          storage/rocks storage/search nodes/link nodes/mllp ops/telemetry ops/exporter config/zones)
vigie_program(vigied nodes/vigied DEPS nodes/site ops/telemetry EXTERNAL CLI11::CLI11 PkgConfig::systemd)
if(NOT VIGIE_SANITIZE)
  target_link_libraries(vigied PRIVATE PkgConfig::tcmalloc)  # a tenth less processor time under load
  target_compile_definitions(vigied PRIVATE VIGIE_TCMALLOC)
endif()

# The command line.
vigie_module(nodes/vigie/common DEPS messages/codec messages/hl7 config/settings config/zones nodes/link nodes/client
             PUBLIC_EXTERNAL CLI11::CLI11 nlohmann_json::nlohmann_json PkgConfig::sodium)
vigie_module(nodes/vigie/terminal DEPS nodes/vigie/common EXTERNAL PkgConfig::edit)
vigie_module(nodes/vigie/text DEPS nodes/vigie/common nodes/vigie/terminal actors/core/room
             actors/core/presentation PRIVATE_DEPS actors/core/views)
vigie_module(nodes/vigie/console DEPS nodes/vigie/text)
vigie_module(nodes/vigie/query DEPS nodes/vigie/text nodes/audit
             PRIVATE_DEPS messages/calendar storage/rocks nodes/mllp)
vigie_module(nodes/vigie/admin DEPS nodes/vigie/text nodes/hospital PRIVATE_DEPS nodes/mllp actors/core/search)
include(VigieSamples)
vigie_module(nodes/vigie/journal DEPS nodes/vigie/common actors/core/room actors/core/kpi actors/core/replica
             storage/rocks)
vigie_program(vigie nodes/vigie DEPS nodes/vigie/console nodes/vigie/query nodes/vigie/admin nodes/vigie/journal)

# Spreadsheets, and the subcommands that `vigie` leaves to `vigie-data`. Neither vigied nor vigie links any of it.
vigie_module(nodes/capacity FOLDERS replay DEPS messages/types
             PRIVATE_DEPS actors/core/room actors/core/kpi actors/core/views messages/calendar config/zones
             EXTERNAL Threads::Threads PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(nodes/sheets DEPS messages/types EXTERNAL PkgConfig::spreadsheets PkgConfig::pugixml ${CSV_LIBRARY})
vigie_module(nodes/tables FOLDERS cells columns DEPS messages/types messages/calendar nodes/sheets
             PRIVATE_DEPS messages/codec actors/core/presentation config/settings config/zones
             EXTERNAL PkgConfig::utf8proc PkgConfig::ical PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_module(nodes/service_report DEPS messages/types nodes/sheets
             PRIVATE_DEPS messages/calendar config/zones actors/core/presentation
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json)
vigie_program(vigie-data nodes/vigie/data FOLDERS tables capacity research
              DEPS nodes/capacity nodes/vigie/admin nodes/service_report actors/core/search
                   nodes/vigie/common nodes/sheets nodes/tables nodes/audit ops/telemetry)

# The web board: a client of the nodes that serves browsers.
vigie_module(nodes/board/http DEPS messages/types config/settings EXTERNAL OpenSSL::SSL ZLIB::ZLIB)
vigie_module(nodes/board/json DEPS messages/codec messages/schema messages/calendar messages/hl7 actors/core/views
             actors/core/presentation nodes/board/http
             PUBLIC_EXTERNAL nlohmann_json::nlohmann_json CapnProto::capnp-json PkgConfig::sodium)
vigie_module(nodes/board/store DEPS nodes/board/json nodes/board/http nodes/link PRIVATE_DEPS ops/telemetry
             EXTERNAL PkgConfig::oath ${ZXCVBN_LIBRARY})
vigie_module(nodes/board/exams DEPS nodes/board/store nodes/hospital nodes/pdf)
vigie_module(nodes/board/oidc DEPS nodes/board/http nodes/board/store EXTERNAL PkgConfig::curl PkgConfig::qrencode
             OpenSSL::Crypto)
vigie_program(vigie-board nodes/board FOLDERS admin connection login routes
              DEPS nodes/capacity nodes/service_report
                   nodes/board/oidc nodes/board/http nodes/board/exams config/settings config/zones nodes/client nodes/audit
              nodes/tables ops/telemetry EXTERNAL CLI11::CLI11 PkgConfig::systemd)
add_dependencies(vigie-board vigie-pdf)
vigie_api_description(nodes/board/api "${CMAKE_BINARY_DIR}/openapi.json")
vigie_pages(vigie-board nodes/board/pages "${CMAKE_BINARY_DIR}/openapi.json")

# The PACS gateway: another client of the nodes. Neither vigied nor vigie links any of it.
vigie_module(actors/core/imaging DEPS messages/types PRIVATE_DEPS messages/hl7)
vigie_module(config/settings/pacs DEPS config/settings actors/core/imaging EXTERNAL tomlplusplus::tomlplusplus)
vigie_module(nodes/pacs/qido DEPS actors/core/imaging config/settings/pacs
             EXTERNAL PkgConfig::curl nlohmann_json::nlohmann_json)
vigie_program(vigie-pacs nodes/pacs DEPS nodes/pacs/qido nodes/client nodes/hospital messages/codec ops/telemetry
              ops/exporter EXTERNAL nlohmann_json::nlohmann_json PkgConfig::systemd)

# Tests.
vigie_test(messages/types DEPS messages/types)
vigie_test(messages/codec DEPS messages/codec messages/schema)
vigie_test(actors/core/replica TIMEOUT 180 SIM "RandomSim.*" DEPS actors/core/replica)
vigie_test(actors/core/presentation DEPS actors/core/presentation actors/core/views messages/hl7)
vigie_test(actors/core/transport DEPS actors/core/transport)
vigie_test(messages/calendar DEPS messages/calendar)
vigie_test(actors/core/routing DEPS actors/core/routing)
vigie_test(actors/core/room DEPS actors/core/room)
vigie_test(actors/core/kpi WORDS_OF actors/core/room DEPS actors/core/kpi actors/core/room)
vigie_test(actors/core/views WORDS_OF actors/core/room DEPS actors/core/views actors/core/room
           actors/core/search messages/hl7)
vigie_test(messages/hl7 SIM "Fuzz.FiftyThousand*" DEPS messages/hl7)
vigie_test(actors/core/subscription DEPS actors/reader actors/regulator actors/queue)
vigie_test(actors/core/delivery DEPS actors/core/delivery)
vigie_test(actors/host SIM "*CrashMatrix*" TIMEOUT 300 WORDS_OF actors/core/room
           DEPS actors/host actors/core/room actors/core/replica messages/codec messages/hl7
           storage/memory nodes/site ops/telemetry EXTERNAL nlohmann_json::nlohmann_json)
vigie_test(actors/loop DEPS actors/loop)
vigie_test(actors/supervisor DEPS actors/supervisor nodes/client ops/telemetry)
vigie_test(contract TIMEOUT 300 DEPS storage/memory storage/rocks storage/search messages/hl7
           EXTERNAL RocksDB::rocksdb-shared)
vigie_test(contract/faults LABEL sim TIMEOUT 300 DEPS storage/memory storage/rocks
           EXTERNAL RocksDB::rocksdb-shared)
vigie_test(config/settings DEPS config/settings)
vigie_test(config/zones DEPS config/zones)
vigie_test(ops/telemetry DEPS ops/telemetry)
vigie_test(ops/exporter DEPS ops/exporter EXTERNAL PkgConfig::httplib)
vigie_test(nodes/audit DEPS nodes/audit messages/hl7)
vigie_test(nodes/link DEPS nodes/link EXTERNAL cppzmq libzmq)
vigie_test(nodes/mllp DEPS nodes/mllp nodes/hospital actors/core/delivery EXTERNAL OpenSSL::SSL Threads::Threads)
# HL7 orders applied to a waiting room, without sockets.
vigie_test(orders TIMEOUT 600 WORDS_OF actors/core/room DEPS nodes/hospital messages/hl7 actors/core/room
           actors/core/views)
vigie_test(nodes/client DEPS nodes/client nodes/link messages/codec)
vigie_module(tests/ports)
vigie_test(nodes/site DEPS nodes/site nodes/link nodes/client messages/codec config/settings
           actors/host ops/telemetry tests/ports)
vigie_test(nodes/vigie WORDS_OF actors/core/room DEPS nodes/vigie/query nodes/vigie/journal storage/memory)
if(TARGET nodes_vigie_test)
  add_dependencies(nodes_vigie_test vigie vigie-data)  # the tests run both programs
endif()
vigie_test(nodes/board DEPS nodes/board/oidc nodes/board/exams nodes/board/http)
vigie_test(nodes/tables DEPS nodes/tables config/settings EXTERNAL PkgConfig::spreadsheets)
vigie_test(nodes/pacs DEPS nodes/pacs/qido messages/hl7)
vigie_program(vigie-bench tests/bench DEPS nodes/client config/settings nodes/link storage/rocks tests/ports
              storage/search messages/hl7
              EXTERNAL CLI11::CLI11 nlohmann_json::nlohmann_json)

# The independent checker (ops/verify) shares only the message types and the codec with the product. Its dump
# program alone reads journals.
vigie_module(tests/verify/linear DEPS messages/types)
vigie_module(tests/verify DEPS messages/types tests/verify/linear PRIVATE_DEPS messages/codec
             EXTERNAL nlohmann_json::nlohmann_json PkgConfig::sodium)
vigie_program(vigie-verify tests/verify/program DEPS tests/verify)
vigie_program(vigie-journal-dump tests/verify/dump DEPS storage/rocks messages/codec actors/core/room tests/verify
              EXTERNAL nlohmann_json::nlohmann_json)
vigie_program(vigie-forge tests/verify/forge DEPS storage/rocks)
add_custom_target(verify DEPENDS vigie-verify vigie-journal-dump)
vigie_test(verify/linear_test DEPS tests/verify/linear)
vigie_test(verify/test DEPS tests/verify messages/codec EXTERNAL nlohmann_json::nlohmann_json
           PkgConfig::sodium)

# The deterministic simulator of the production code (tests/sim/README.md).
vigie_module(tests/sim DEPS messages/types messages/codec actors/core/room actors/core/replica actors/host
             actors/supervisor storage/memory nodes/client nodes/site ops/telemetry
             tests/verify/linear PRIVATE_DEPS nodes/link EXTERNAL PkgConfig::xxhash PUBLIC_EXTERNAL caf_core)
# The waiting room under the load of a night, without faults.
vigie_module(tests/sim/night DEPS messages/types actors/core/room nodes/capacity)
vigie_test(sim/night_test DEPS tests/sim/night actors/core/search)
vigie_program(vigie-history tests/sim/night/program DEPS tests/sim/night storage/rocks messages/codec messages/calendar)
vigie_program(vigie-sim tests/sim/program DEPS tests/sim tests/sim/night EXTERNAL CLI11::CLI11)
if(NOT VIGIE_SANITIZE)
  target_link_libraries(vigie-sim PRIVATE PkgConfig::tcmalloc)
endif()
vigie_test(sim/test LABEL sim TIMEOUT 300 DEPS tests/sim)
# The readable scenarios, on the same centres (tests/scenarios/README.md).
vigie_program(vigie-scenarios tests/scenarios/runner DEPS tests/sim EXTERNAL CLI11::CLI11)
file(GLOB scenarios CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/scenarios/*.txt")
add_test(NAME scenarios COMMAND vigie-scenarios ${scenarios})
_vigie_run_test(scenarios scenario 120)
vigie_program(vigie-hl7 tests/hl7 DEPS messages/hl7 EXTERNAL nlohmann_json::nlohmann_json)

# Fuzz targets for every decoder and for apply() (tests/fuzz).
include(VigieFuzz)
vigie_fuzz(client DEPS messages/codec)
vigie_fuzz(peer DEPS messages/codec)
vigie_fuzz(hl7 DEPS messages/hl7)
vigie_fuzz(journal DEPS storage/journal)
vigie_fuzz(settings DEPS config/settings nodes/link)
vigie_fuzz(snapshot DEPS messages/codec actors/core/room)
vigie_fuzz(apply DEPS messages/codec actors/core/room)
vigie_fuzz(workflow DEPS messages/codec actors/core/room)
vigie_fuzz(replica DEPS actors/core/replica)
vigie_fuzz_seeds(DEPS messages/codec messages/hl7 actors/core/room storage/journal config/settings)

# Tests of the scripts in ops/, and tests with real processes.
vigie_script_test(nodes/board/pages tests/nodes/board/pages/run LABEL unit TIMEOUT 120)
vigie_script_test(ops/layers tests/ops/layers_test LABEL e2e TIMEOUT 300)
vigie_script_test(ops/lint tests/ops/lint_test.py LABEL e2e TIMEOUT 120)
vigie_script_test(ops/metrics_set tests/ops/telemetry/metrics_set_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/json_keys tests/ops/json_keys_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/rules tests/ops/rules_test.py LABEL unit TIMEOUT 60)
vigie_script_test(model/local_room tests/model/local_room_test.py LABEL unit TIMEOUT 60)
vigie_script_test(planted/lines tests/planted/plant_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/pages tests/ops/pages_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/alerts tests/ops/alerts_test.py LABEL unit TIMEOUT 180)
vigie_script_test(ops/story tests/ops/story/story_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/readme tests/ops/readme_test LABEL e2e TIMEOUT 900 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/verify tests/e2e/verify_test LABEL e2e TIMEOUT 900
                  ARGS "${CMAKE_BINARY_DIR}" "${CMAKE_BINARY_DIR}/tests/evening")
set_tests_properties(ops/readme PROPERTIES FIXTURES_SETUP evening)
set_tests_properties(e2e/verify PROPERTIES FIXTURES_REQUIRED evening)
vigie_script_test(e2e/submit tests/e2e/submit_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/feed tests/e2e/feed_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/settings tests/e2e/settings_test.py LABEL e2e TIMEOUT 60 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/start tests/e2e/start_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/tls tests/e2e/tls_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/notify tests/e2e/notify_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/search tests/e2e/search_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/look tests/e2e/look_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/access tests/e2e/access_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/privacy_defaults tests/e2e/privacy_defaults_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/in_service tests/e2e/in_service_test.py LABEL e2e TIMEOUT 240 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/alone tests/e2e/alone_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/steering tests/e2e/steering_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/duty tests/e2e/duty_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/desks tests/e2e/desks_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/typing tests/e2e/typing_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/tables tests/e2e/tables_test.py LABEL e2e TIMEOUT 240 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/roster tests/e2e/roster_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/bench tests/e2e/bench_test.py LABEL e2e TIMEOUT 240 ALONE ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/audit tests/e2e/audit_test.py LABEL e2e TIMEOUT 240 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/journal tests/e2e/journal_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/backup tests/e2e/backup_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/export tests/e2e/export_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/erasure tests/e2e/erasure_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/released tests/e2e/released_test.py LABEL e2e TIMEOUT 60 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/measures tests/e2e/measures_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/members tests/e2e/members_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/directory tests/e2e/directory_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/keys tests/e2e/keys_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/key_roles tests/e2e/key_roles_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/rejoin tests/e2e/rejoin_test.py LABEL e2e TIMEOUT 180 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/bad_input tests/e2e/bad_input_test.py LABEL e2e TIMEOUT 180
                  ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/board tests/e2e/board_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/login tests/e2e/login_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/oidc tests/e2e/oidc_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/token tests/e2e/token_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/board_proxy tests/e2e/board_proxy_test.py LABEL e2e TIMEOUT 120 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/board_people tests/e2e/board_people_test.py LABEL e2e TIMEOUT 240
                  ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/board_load tests/e2e/board_load_test.py LABEL e2e TIMEOUT 120 ALONE
                  ARGS "${CMAKE_BINARY_DIR}")
foreach(name hl7_orders hl7_results hl7_documents hl7_engines board_admin board_alone board_api board_messages board_overview board_reader board_screens
             board_walk board_markers)
  vigie_script_test(e2e/${name} tests/e2e/${name}_test.py LABEL e2e TIMEOUT 600 ARGS "${CMAKE_BINARY_DIR}")
endforeach()
vigie_script_test(e2e/capacity tests/e2e/capacity_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/pacs tests/e2e/pacs_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/pacs_qido tests/e2e/pacs_qido_test.py LABEL e2e TIMEOUT 300 ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(ops/proofs tests/ops/proofs_test.py LABEL unit TIMEOUT 60)
vigie_script_test(e2e/attack tests/e2e/attack_test.py LABEL e2e TIMEOUT 180 ALONE ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(e2e/chaos tests/e2e/chaos_test.py LABEL e2e TIMEOUT 600 ALONE ARGS "${CMAKE_BINARY_DIR}")
vigie_script_test(chaos tests/chaos/chaos_test.py LABEL unit TIMEOUT 60)
vigie_script_test(system/wide_area tests/system/wide_area_test.py LABEL unit TIMEOUT 60)
vigie_script_test(ops/speed tests/bench/speed_test.py LABEL unit TIMEOUT 60)
vigie_tests_that_wait(contract contract/faults e2e/alone e2e/audit e2e/backup e2e/board e2e/board_people e2e/desks
                      e2e/directory e2e/erasure e2e/feed e2e/hl7_results e2e/in_service e2e/keys e2e/login e2e/notify
                      e2e/pacs e2e/pacs_qido e2e/privacy_defaults e2e/rejoin e2e/roster e2e/tls e2e/token e2e/typing
                      nodes/site ops/readme)
# CI has no time for these; `ops/check samples` and a plain ops/test run them.
set_property(TEST e2e/bench e2e/board_load e2e/verify ops/layers ops/lint ops/speed APPEND PROPERTY LABELS long)

include(VigieInstall)

# The path of every command and the simulator are compiled with -O2.
set(hot messages_types messages_codec messages_hl7 actors_core_routing actors_core_room actors_core_kpi
        actors_core_search actors_core_replica actors_core_subscription actors_core_transport actors_reader
        actors_regulator actors_queue actors_supervisor actors_loop actors_host nodes_audit nodes_link nodes_client
        nodes_site storage_journal storage_memory storage_wal storage_rocks storage_search tests_verify_linear tests_sim
        nodes_capacity tests_sim_night)
list(TRANSFORM hot PREPEND vigie_)
vigie_compile(HOT ${hot} vigie-bench COMMAND_LINE "^(vigie|vigie-data|vigie_nodes_vigie_.*|vigie-scenarios|vigie-sim)$"
              UNOPTIMISED vigie-pdf vigie-hl7 vigie-forge vigie-history vigie-journal-dump vigie-fuzz-seeds vigie-example)
