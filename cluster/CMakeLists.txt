# From the lowest layer up (docs/development/architecture.md).

# Only the simulator needs the daemons' optimisation; less of it shortens a user's first build.
add_subdirectory(sim)

set(REHOME_OPTIMISE -O1)
add_subdirectory(judge/check)
add_subdirectory(judge/figures)
add_subdirectory(judge/text)
add_subdirectory(judge/status)
add_subdirectory(judge/store)
add_subdirectory(judge/reader)
add_subdirectory(judge/pieces)
add_subdirectory(judge/judgement)
add_subdirectory(judge/export)

add_subdirectory(web/page)
add_subdirectory(web/live)
add_subdirectory(terminal)
add_subdirectory(site)

add_subdirectory(lab/shell)
add_subdirectory(lab/fault)
add_subdirectory(lab/main)

# These mostly wait for processes, or print.
set(REHOME_OPTIMISE -Og)
add_subdirectory(lab/files)
add_subdirectory(lab/host)
add_subdirectory(lab/program)
add_subdirectory(lab/serving)
add_subdirectory(lab/softphone)
add_subdirectory(lab/operator)
add_subdirectory(lab/state)
add_subdirectory(lab/breaking)
add_subdirectory(lab/query)
add_subdirectory(lab/lifecycle)

add_subdirectory(chaos/scenario)
add_subdirectory(chaos/verdict)

# The search of Raft plays some 100,000 steps a second.
set(REHOME_OPTIMISE -O1)
add_subdirectory(chaos/runner)
add_subdirectory(chaos/shrink)
add_subdirectory(chaos/search)

set(REHOME_OPTIMISE -Og)
add_subdirectory(chaos/random)
add_subdirectory(study/bench)
add_subdirectory(study/classroom)
add_subdirectory(study/impact)
add_subdirectory(study/sweep)

add_subdirectory(command)
