# Whoever wishes a cluster ill: for tests/command/hostile*.bats.
add_executable(hostile
    frames.c
    hostile.c
    impostor.c
    raw.c
    strangers.c
    targets.c)
rehome_compile(hostile)
rehome_link(hostile USES fuzz_draw base proto runtime config PACKAGES uv zmq)
