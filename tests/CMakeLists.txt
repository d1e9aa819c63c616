# Tests that belong to no single module. Those of a module are declared in its folder.

add_test(NAME planted__a_test_that_does_not_exist_fails COMMAND test_err test_err__no_such_test)
set_tests_properties(planted__a_test_that_does_not_exist_fails PROPERTIES WILL_FAIL TRUE LABELS planted)

# Gates that are shown to fail: each of these must end badly.
rehome_test_program(planted unit/planted/fails.c)
add_dependencies(quick-tests planted)
rehome_link(planted USES base PACKAGES cmocka)
set(plants claim)
if(REHOME_SANITIZE)
    list(APPEND plants behind overflow leak)
endif()
foreach(plant IN LISTS plants)
    add_test(NAME planted__${plant}_is_caught COMMAND planted ${plant})
    set_tests_properties(planted__${plant}_is_caught PROPERTIES WILL_FAIL TRUE TIMEOUT 30 LABELS planted)
endforeach()

add_subdirectory(unit)
add_subdirectory(fuzz)
add_subdirectory(command/hostile)
add_subdirectory(command/later)
