# What ops/test leaves to CI of the tests that are not under pytest, and so have no markers: the cases that take
# seconds without optimisation. `ops/test --ci` and `ops/test NAME` run them. ops/tiers checks each pattern.

vigie_leave_to_ci(actors/core/delivery ForeignReader.DecodesExactly*)
vigie_leave_to_ci(actors/core/room FrozenLevels.WholeHistories* Identities.NoSequence* Imports.Repeated*
                  Accounts.AFlood* Batch.ARefusedCommandUndoes*)
vigie_leave_to_ci(actors/core/views Look.MarksATruncatedList Look.*AFullRoom*)
vigie_leave_to_ci(actors/host LongQueue.* Archives.A* Archives.*Reserve Archives.WhenNobody* Snapshots.AreMade*
                  Membership.*AllTheirClosedExams Canary.*EveryFiveMinutes* Cluster.*LeaksSessions*
                  Cluster.AnOwnSnapshotThatWaits* StalledDisk.AtMostCentres* NationalDirectory.Founds*)
vigie_leave_to_ci(config/settings LargeDirectory.Passes*)
vigie_leave_to_ci(nodes/hospital ClientOrders.ResendingAny* ChartChanges.*WhicheverNumbers* Following.AnyAdtEvent*
                  Memory.EveryWay* Memory.FactsFollow* NewText.AnyWords* Ordered.EachDanger*)
vigie_leave_to_ci(nodes/hospital/identities Identities.AThousand*)
vigie_leave_to_ci(nodes/mllp ManyFeeds.AThousand*)
vigie_leave_to_ci(nodes/site Node.StopsWhileTheRoom*)
vigie_leave_to_ci(sim/night_test Guard.Reproduces* ClosedCentre.NoReaderIsAssumed*)
vigie_leave_to_ci(storage RocksView.ANodeAtWork* */Rocks.OverwritingDrops* Frames.WhatLooksLike*)
vigie_leave_to_ci(storage/faults Faults.*NeverAcknowledged* Faults.AFlippedBit* Faults.WhoDies*)

# Of these, ops/test runs only the named cases.
vigie_short_test(actors/host/sim "--gtest_filter=CrashMatrixFloor.*")
vigie_short_test(sim/test "--gtest_filter=ThinNetwork.*:Topology.*:*.ACutOffCentre*:StoppedPeople.AFew*")
vigie_short_test(ops/alerts -k rules_and_samples_load -k an_urgent_report_pages -k each_says_whom)

# These run at a smaller size (SAMPLES in ops/check.d/suite).
vigie_short_test(actors/core/replica/sim)
vigie_short_test(messages/hl7/sim)
vigie_short_test(ops/readme)

# The test without /slow represents each of these.
set_property(TEST actors/core/room/slow messages/hl7/slow nodes/hospital/slow sim/night_test/slow
             APPEND PROPERTY LABELS extended)
# fuzz/hl7 and fuzz/client represent the other replays of the fuzz corpus, which take a minute to build.
if(NOT VIGIE_FUZZ)
  foreach(name apply journal orders peer replica settings snapshot workflow)
    set_property(TEST fuzz/${name} APPEND PROPERTY LABELS extended)
  endforeach()
endif()
