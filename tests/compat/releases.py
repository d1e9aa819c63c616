"""The last release, which this build is compared with, built from the clone's history, and the differences that are meant."""
import fcntl
import os
import platform
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
CHECKOUT = HERE.parents[1]

Version = tuple[int, ...]


class NoHistory(Exception):
    """The clone lacks the commit of a release, as a shallow clone or an archive does."""


@dataclass(frozen=True)
class Release:
    version: Version
    commit: str

    def __str__(self) -> str:
        return ".".join(map(str, self.version))

    @property
    def checkout(self) -> Path:
        """A build links the libraries of its system, so each system has its own."""
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        system = platform.freedesktop_os_release()
        return cache / "rehome" / "built" / f"{system['ID']}-{system.get('VERSION_ID', 'rolling')}" / self.commit

    @property
    def program(self) -> Path:
        return self.checkout / "rehome"

    def build(self) -> None:
        self.checkout.parent.mkdir(parents=True, exist_ok=True)
        built = self.checkout / "built"

        # Two parts of ./check may need the same release at the same time.
        with open(f"{self.checkout}.lock", "w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if built.exists():
                return

            print(f"building release {self} in {self.checkout}", file=sys.stderr, flush=True)
            self.checkout.mkdir(exist_ok=True)
            subprocess.run(["tar", "-x"], input=git("archive", self.commit), cwd=self.checkout, check=True)

            # A released source cannot be mended for the warnings of a newer compiler.
            done = subprocess.run("cmake --preset release && cmake --build --preset release --target programs", shell=True,
                                  cwd=self.checkout, env={**os.environ, "REHOME_WERROR": "OFF"}, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, text=True, check=False)
            if done.returncode != 0:
                sys.exit(f"{done.stdout[-4000:]}\nrelease {self} does not build")
            built.touch()


def git(*words: str) -> bytes:
    try:
        return subprocess.run(["git", *words], cwd=CHECKOUT, capture_output=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise NoHistory("the last release is built from git's history, which this copy lacks; try `git fetch --unshallow`") from error


def version_in(text: str) -> Version:
    found = re.search(r"(\d+)\.(\d+)\.(\d+)", text)
    return tuple(map(int, found.groups())) if found else ()


def last() -> Release:
    """Builds the release if it is not built yet."""
    commit = (HERE / "last.txt").read_text(encoding="utf-8").strip()
    top = git("show", f"{commit}:CMakeLists.txt").decode()

    release = Release(version_in(top.partition("project(")[2]), commit)
    release.build()
    return release


def program_of(word: str) -> Path:
    """A built checkout, or a command."""
    path = Path(word).resolve()
    return path / "rehome" if path.is_dir() else path


def corrected_results(changelog: str, after: Version) -> str:
    """What the changelog lists under "Corrected results" and "Upgrade steps" for the releases after that one, as one line."""
    sections = [section for section in re.split(r"^## ", changelog, flags=re.M)[1:] if version_in(section.partition("\n")[0]) > after]
    parts = [part for section in sections for part in re.split(r"^### ", section, flags=re.M)]
    lists = [part for part in parts if part.startswith(("Corrected results", "Upgrade steps"))]
    return " ".join(" ".join(lists).split())


def correction_for(difference: str, release: Release) -> str | None:
    """The changelog's words that excuse this difference from the release, if corrected.txt has any."""
    corrected = corrected_results((CHECKOUT / "CHANGELOG.md").read_text(encoding="utf-8"), release.version)

    for line in (HERE / "corrected.txt").read_text(encoding="utf-8").splitlines():
        words, _, pattern = (part.strip() for part in line.partition(" => "))
        if pattern and not line.startswith("#") and words in corrected and re.search(pattern, difference):
            return words
    return None
