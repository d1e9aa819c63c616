"""The random choices that the draws of files and of sequences share."""
import random
from collections.abc import Sequence
from typing import TypeVar

T = TypeVar("T")


def seeds_of(word: str) -> range:
    first, _, last = word.partition("..")
    return range(int(first), int(last or first) + 1)


class Chance:
    def __init__(self, seed: int | str) -> None:
        self.random = random.Random(seed)

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def one_of(self, things: Sequence[T]) -> T:
        return self.random.choice(things)

    def weighted(self, weights: dict[T, int]) -> T:
        return self.random.choices(list(weights), list(weights.values()))[0]

    def some_of(self, things: list[T]) -> list[T]:
        return [thing for thing in things if self.chance(0.5)]

    def shuffled(self, things: list[T]) -> list[T]:
        return self.random.sample(things, len(things))

    def within(self, least: int, most: int) -> int:
        """Any value of a range that begins at 1 or more. People like its ends, and otherwise think in orders of magnitude."""
        if self.chance(0.25):
            return self.one_of([least, most])
        return round(least * float((most / least) ** self.random.random()))
