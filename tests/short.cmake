# The representative cases that ops/test runs of the longest tests. `ops/test --ci` and `ops/test NAME` run them whole.

vigie_short_test(actors/host/sim "--gtest_filter=CrashMatrixFloor.*:Roles/CrashMatrix.*/leader")
vigie_short_test(sim/test "--gtest_filter=ThinNetwork.*:Topology.*:*.FreshSeeds*:*.ACutOffCentre*:*.TheSameSeed*")

vigie_short_test(e2e/alarms --ordinary 50 --planted 50)
vigie_short_test(e2e/alone -k strokes_are_delivered)
vigie_short_test(e2e/board_clinical -k sees_the_checklist -k reads_late_text)
vigie_short_test(e2e/board_failover -k node_and_board_killed)
vigie_short_test(e2e/board_health -k a_board_is_ready)
vigie_short_test(e2e/board_reader -k an_offer_is_never_silent -k a_changed_side -k four_keys -k two_tabs)
vigie_short_test(e2e/board_screens -k a_request_is_a_draft -k a_changed_side_stops -k a_critical_correction)
vigie_short_test(e2e/board_viewer -k one_window_follows)
vigie_short_test(e2e/charts -k follows_a_merge_once -k moves_to_a_namesake)
vigie_short_test(e2e/connect -k a_hospital_is_connected_once)
vigie_short_test(e2e/directory -k a_rule_and_an_agreement -k a_bad_file -k a_key_is_confirmed)
vigie_short_test(e2e/hl7_failover -k another_centre_sends)
vigie_short_test(e2e/installed -k test_every_ -k the_demo_delivers)
vigie_short_test(e2e/pacs -k a_reader_is_notified)
vigie_short_test(e2e/pacs_qido -k no_fault_causes -k tls_with_a_password)
vigie_short_test(e2e/reader_library -k side_changes_before -k exam_is_taken_away -k node_is_killed)
vigie_short_test(e2e/resume -k a_login_survives -k a_logout_holds)
vigie_short_test(e2e/typing -k a_pasted_report -k an_allergy_is_confirmed)

# Each case that these leave out names the core test of its rule, in @demo.variant_of.
foreach(name board_api desks hl7_filing hl7_results roster safety_rules)
  vigie_short_test(e2e/${name} --without-variants)
endforeach()

# ops/test leaves these out. Other tests of the same features represent them: in this order, e2e/board_people,
# nodes/hospital, e2e/board_failover, actors/core/budget, e2e/pacs and nodes/hospital/identities.
set_property(TEST e2e/board_gaps e2e/board_markers e2e/board_move e2e/clients e2e/pacs_busy nodes/hospital/slow
             APPEND PROPERTY LABELS extended)
