# Every test, and the programs that only tests and checks use. The functions are in ops/cmake/VigieTest.cmake.
enable_testing()
find_package(GTest REQUIRED)
include(VigieTest)

vigie_test(messages/types DEPS messages/types)
vigie_test(messages/codec WORDS_OF actors/core/room DEPS messages/codec messages/schema)
vigie_test(actors/core/replica TIMEOUT 180 SIM "RandomSim.*" DEPS actors/core/replica)
vigie_test(messages/workflow WORDS_OF actors/core/room DEPS messages/workflow actors/core/views messages/hl7)
vigie_test(actors/core/transport DEPS actors/core/transport)
vigie_test(actors/core/budget DEPS actors/core/budget)
vigie_test(messages/calendar DEPS messages/calendar)
vigie_test(messages/support WITH messages/encoding DEPS messages/support messages/encoding)
vigie_test(storage/files DEPS storage/files)
vigie_test(actors/core/routing DEPS actors/core/routing)
vigie_test(actors/core/room SLOW "RandomNights.*:Rules.EachOfThem*:Cells.*"
           DEPS actors/core/room actors/core/delivery)
vigie_test(actors/core/kpi WORDS_OF actors/core/room DEPS actors/core/kpi actors/core/room)
vigie_test(actors/core/views WITH actors/core/search WORDS_OF actors/core/room DEPS actors/core/views actors/core/room
           actors/core/search actors/host messages/hl7 messages/support messages/workflow)
vigie_test(messages/identity DEPS messages/identity)
vigie_test(messages/clinical DEPS messages/clinical)
vigie_test(messages/hl7 SIM "Fuzz.FiftyThousand*" SLOW "Spelling.NoCharacter*" DEPS messages/hl7)
vigie_test(actors/core/subscription WITH actors/reader actors/regulator actors/queue
           DEPS actors/reader actors/regulator actors/queue)
vigie_test(actors/core/delivery DEPS actors/core/delivery)
vigie_test(actors/host SIM "*CrashMatrix*" TIMEOUT 300 WORDS_OF actors/core/room messages/codec
           DEPS actors/host actors/core/room actors/core/replica messages/codec messages/hl7
           messages/workflow actors/regulator storage/memory nodes/site ops/telemetry EXTERNAL nlohmann_json::nlohmann_json)
vigie_test(actors/loop DEPS actors/loop)
vigie_test(actors/supervisor DEPS actors/supervisor nodes/client ops/telemetry)
vigie_test(storage/faults LABEL sim TIMEOUT 300 DEPS storage/memory storage/rocks
           EXTERNAL RocksDB::rocksdb-shared)
vigie_test(storage WITH nodes/search TIMEOUT 300 DEPS storage/memory storage/rocks nodes/search messages/hl7
           EXTERNAL RocksDB::rocksdb-shared)
vigie_test(config/settings DEPS config/settings/pacs)
vigie_test(config/zones DEPS config/zones)
vigie_test(ops/telemetry DEPS ops/telemetry)
vigie_test(ops/exporter DEPS ops/exporter EXTERNAL PkgConfig::httplib)
vigie_test(nodes/audit DEPS nodes/audit messages/hl7)
vigie_test(nodes/link DEPS nodes/link EXTERNAL cppzmq libzmq)
vigie_test(nodes/mllp WITH nodes/pdf DEPS nodes/mllp nodes/hospital actors/core/delivery
           EXTERNAL OpenSSL::SSL Threads::Threads)
# HL7 orders applied to a waiting room, without sockets.
vigie_test(nodes/hospital/identities TIMEOUT 1800 WORDS_OF nodes/hospital actors/core/room
           DEPS nodes/hospital messages/hl7 actors/core/room)
vigie_test(nodes/hospital TIMEOUT 600 SLOW "Confusion.*:Markers.*" WORDS_OF actors/core/room actors/core/views
           DEPS nodes/hospital messages/hl7 actors/core/room actors/core/views actors/host)
vigie_test(nodes/client WORDS_OF actors/core/room DEPS nodes/client nodes/link messages/codec)
vigie_module(tests/ports)
vigie_test(nodes/site DEPS nodes/site nodes/link nodes/client messages/codec config/settings
           actors/host ops/telemetry tests/ports)
vigie_test(nodes/vigie RUNS vigie vigie-data WORDS_OF actors/core/room
           DEPS nodes/vigie/console nodes/vigie/query nodes/vigie/journal storage/memory)
vigie_test(nodes/board WORDS_OF actors/core/room
           DEPS nodes/board/oidc nodes/board/exams nodes/board/http)
vigie_test(nodes/office/tables WITH nodes/office/sheets DEPS nodes/office/tables config/settings
           EXTERNAL PkgConfig::zip)
vigie_test(nodes/pacs DEPS nodes/pacs/qido messages/hl7)
# How the processor time of each parser grows with its input.
vigie_test(cost WORDS_OF nodes/hospital actors/core/room nodes/office/sheets
           DEPS nodes/hospital messages/workflow nodes/office/sheets nodes/pacs/qido EXTERNAL PkgConfig::zip)
vigie_program(vigie-bench tests/bench DEPS nodes/client config/settings nodes/link storage/rocks tests/ports
              nodes/search messages/hl7
              EXTERNAL CLI11::CLI11 nlohmann_json::nlohmann_json)
vigie_program(vigie-age tests/bench/ageing DEPS nodes/history nodes/hospital nodes/vigie/journal)

# The independent checker (ops/verify) shares only the message types and the codec with the product. Its dump
# program alone reads journals.
vigie_module(tests/verify/linear DEPS messages/types EXTERNAL PkgConfig::sodium)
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
             tests/verify/linear PRIVATE_DEPS nodes/link nodes/hospital actors/core/delivery
             actors/core/views messages/replies messages/workflow
             EXTERNAL PkgConfig::xxhash PUBLIC_EXTERNAL caf_core)
# The waiting room under the load of a night, without faults.
vigie_module(tests/sim/night DEPS messages/types actors/core/room nodes/office/capacity messages/workflow
             PRIVATE_DEPS actors/core/views)
vigie_test(sim/night_test WITH nodes/office/capacity SLOW "Capacity*" TIMEOUT 180
           DEPS tests/sim/night actors/core/search)
# GoogleTest runs these cases only on request. The one that is filtered out is a benchmark: ops/check capacity.
_vigie_add_test(sim/capacity sim 1200 NEEDS sim_night_test_test COMMAND sim_night_test_test
                --gtest_also_run_disabled_tests "--gtest_filter=*.DISABLED_*-*UnderThirtySeconds")
vigie_program(vigie-history tests/sim/night/program DEPS tests/sim/night storage/rocks messages/codec messages/calendar)
vigie_program(vigie-sim tests/sim/program DEPS tests/sim tests/sim/night EXTERNAL CLI11::CLI11)
vigie_test(sim/test LABEL sim SLOW "*.EveryFaultTransition*" TIMEOUT 300 DEPS tests/sim)
if(NOT VIGIE_SANITIZE)
  target_link_libraries(vigie-sim PRIVATE PkgConfig::tcmalloc)
  target_link_libraries(sim_test_test PRIVATE PkgConfig::tcmalloc)
endif()
# The readable scenarios, on the same centres (tests/scenarios/README.md).
vigie_program(vigie-scenarios tests/scenarios/runner DEPS tests/sim EXTERNAL CLI11::CLI11)
file(GLOB scenarios CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/scenarios/*.txt")
_vigie_add_test(scenarios scenario 120 NEEDS vigie-scenarios COMMAND vigie-scenarios ${scenarios})
vigie_program(vigie-faulty-client tests/system/faulty_client DEPS nodes/client)
vigie_program(vigie-reader-probe tests/support/reading DEPS nodes/client)
vigie_program(vigie-hl7 tests/hl7 DEPS messages/hl7 EXTERNAL nlohmann_json::nlohmann_json)

# Fuzz targets for every decoder and for apply() (tests/fuzz).
include(VigieFuzz)
vigie_fuzz(client DEPS messages/codec)
vigie_fuzz(peer DEPS messages/codec)
vigie_fuzz(hl7 DEPS messages/hl7)
vigie_fuzz(orders DEPS messages/codec nodes/hospital)
vigie_fuzz(journal DEPS storage/journal)
vigie_fuzz(settings DEPS config/settings nodes/link)
vigie_fuzz(snapshot DEPS messages/codec actors/core/room)
vigie_fuzz(apply DEPS messages/codec actors/core/room)
vigie_fuzz(workflow DEPS messages/codec actors/core/room)
vigie_fuzz(replica DEPS actors/core/replica)
vigie_fuzz_seeds(DEPS messages/codec messages/hl7 actors/core/room storage/journal config/settings)

# Tests of the pages, the scripts and the manual.
vigie_script_test(nodes/board/pages nodes/board/pages/run unit 120)
_vigie_add_test(nodes/board/types unit 60 COMMAND "${CMAKE_SOURCE_DIR}/nodes/board/pages/generate-types" --check)
vigie_script_test(model/local_room model/local_room_test.py unit 60)
vigie_script_test(planted/lines planted/plant_test.py unit 60)
vigie_script_test(chaos chaos/chaos_test.py unit 60)
vigie_script_test(system/wide_area system/wide_area_test.py unit 60)
vigie_script_test(ops/metrics_set ops/telemetry/metrics_set_test.py unit 60)
vigie_script_test(ops/story ops/story/story_test.py unit 60)
vigie_script_test(messages/replies messages/replies/generator_test.py unit 60)
vigie_script_test(ops/speed bench/speed_test.py unit 60)
vigie_script_test(ops/alerts ops/alerts_test.py unit 180)
vigie_script_test(ops/installer ops/installer/planner_test.py unit 60)
vigie_script_test(ops/installer/access ops/installer/access_test.py unit 60)
vigie_script_test(ops/paging ops/paging_test.py unit 180)
foreach(name json_keys package pages proofs rules setup suite)
  vigie_script_test(ops/${name} ops/${name}_test.py unit 60)
endforeach()
vigie_script_test(ops/public_names ops/public_names_test.py e2e 60
                  RUNS vigie vigied vigie-board vigie-data vigie-pacs vigie-pdf)
vigie_script_test(ops/layers ops/layers_test e2e 300)
vigie_script_test(ops/lint ops/lint_test.py e2e 180)

# Tests with real processes. Every NAME_test.py under tests/e2e is the test e2e/NAME.
set(programs vigied vigie vigie-data vigie-board vigie-pdf vigie-pacs vigie-verify vigie-journal-dump vigie-forge vigie-age
             vigie-history vigie-bench vigie-faulty-client vigie-client vigie-reader-probe vigie-example-reader)
add_custom_target(programs DEPENDS ${programs})
file(GLOB_RECURSE files CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/e2e/*_test.py")
foreach(file IN LISTS files)
  string(REGEX REPLACE "^.*/(.*)_test.py$" "e2e/\\1" name "${file}")
  vigie_pytest(${name} "${file}" ${programs})
endforeach()
vigie_script_test(e2e/verify e2e/verify_test e2e 900 RUNS ${programs})
vigie_script_test(ops/readme ops/readme_test e2e 900 RUNS ${programs} vigie-scenarios)
# It lists the cases of every GoogleTest program.
get_property(test_programs GLOBAL PROPERTY VIGIE_COMPILED)
list(FILTER test_programs INCLUDE REGEX "_test$")
list(FILTER test_programs EXCLUDE REGEX "^fuzz_")
vigie_script_test(ops/tiers ops/tiers_test.py e2e 60 RUNS ${test_programs})

# These wait for more than half of their time, so two of them share a processor.
set_tests_properties(storage storage/faults nodes/site ops/readme PROPERTIES PROCESSORS 1)
# Only `ops/check full` runs the tests with the label long.
set_property(TEST e2e/verify ops/layers ops/lint sim/capacity sim/test/slow APPEND PROPERTY LABELS long)
include("${CMAKE_CURRENT_LIST_DIR}/short.cmake")
