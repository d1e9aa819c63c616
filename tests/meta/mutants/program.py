"""Build `rehome` and the registry's model test with every mutant in them, from the release build and copies of the mutated sources."""
import json
import shlex
import shutil
import subprocess
from concurrent.futures import Executor
from pathlib import Path

import sites

ROOT = Path(__file__).resolve().parents[3]
RELEASE = ROOT / "build/release"
FOLDERS = ("node/role", "node/registry", "node/replica")
# The command finds deploy/ from its own place, so the programs lie as deep as in the release build.
COMMAND = "cluster/command/rehome"
MODEL_TEST = "node/registry/test_registry_model"
# As in the dev build, which is too slow as a whole.
CHECKS = ("-O1", "-DREHOME_SLOW_ASSERTS", "-fsanitize=address,bounds-strict", "-fno-sanitize-recover=all")
SITES_IN_FILE = 512  # each file has its own range of numbers, so ccache keeps the others when one changes


def compile_like(command: str, source: Path, target: Path, *options: str) -> str:
    words = shlex.split(command)
    words = [word for word in words[:words.index("-o")] if word != "-g" and not word.startswith("-W")]
    launcher = ["ccache"] if shutil.which("ccache") else []

    # A dropped call may leave a variable unset. The pattern makes the result repeatable.
    subprocess.run([*launcher, *words, "-w", "-ftrivial-auto-var-init=pattern", *options, "-o", target, "-c", source],
                   cwd=RELEASE, check=True)
    return str(target)


def link(objects: list[str], folder: Path, target: str, *options: str) -> None:
    """The objects come first, so the linker leaves their originals in the libraries."""
    commands = subprocess.check_output(["ninja", "-t", "commands", "-s", target], cwd=RELEASE, text=True)
    words = [word for word in shlex.split(commands.split("&&")[1]) if "--dependency-file" not in word]
    program = folder / target
    words[words.index("-o") + 1] = str(program)
    program.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run([words[0], *options, "-Wl,--strip-debug", *objects, *words[1:]], cwd=RELEASE, check=True)


def build(folder: Path, pool: Executor, *options: str) -> dict[sites.Site, int]:
    """Return the number that selects each mutant. Writes only below `folder`."""
    commands = {Path(row["file"]).resolve(): row["command"] for row in json.loads((RELEASE / "compile_commands.json").read_text())}
    sources = sorted(source for name in FOLDERS for source in (ROOT / name).rglob("*.c"))
    numbers: dict[sites.Site, int] = {}
    objects = {}

    for nth, source in enumerate(sources, 1):
        path, text = str(source.relative_to(ROOT)), source.read_text()
        own = {site: number for number, site in enumerate(sites.find(path, text), nth * SITES_IN_FILE)}
        assert len(own) <= SITES_IN_FILE, path
        numbers |= own

        copy = folder / path
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(f'#include "tests/meta/mutants/switch.h"\n#line 1 "{path}"\n{sites.with_switches(text, own)}')
        objects[path] = pool.submit(compile_like, commands[source], copy, copy.with_suffix(".o"), *options)

    def helper(path: str, *more: str) -> str:
        like = commands[ROOT / "cluster/chaos/random/sim_seed.c"]
        return compile_like(like, ROOT / path, folder / f"{Path(path).stem}.o", *more, *options)

    fence = helper("cluster/sim/audit/audit_fence.c")
    switch = helper("tests/meta/mutants/switch.c", f"-DSWITCH_SITES={(len(sources) + 1) * SITES_IN_FILE}")
    every = [made.result() for made in objects.values()]
    registry = [made.result() for path, made in objects.items() if path.startswith("node/registry/")]

    link([switch, helper("tests/meta/mutants/wrap_sim.c"), fence, *every], folder, COMMAND,
         "-Wl,--wrap=sim_seed_play,--wrap=scenario_sim_run", *options)
    link([switch, helper("tests/meta/mutants/wrap_test.c"), *registry], folder, MODEL_TEST, "-Wl,--wrap=main", *options)
    return numbers
