"""Makes a difference small enough to read."""
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")


def shrink(parts: list[T], still_differs: Callable[[list[T]], bool], tries: int) -> list[T]:
    """Leaves out runs of parts, first long and then short ones, while the rest still differs. Asks at most `tries` times."""
    size = max(len(parts) // 2, 1)
    while size > 0:
        start = 0
        while start < len(parts) and tries > 0:
            tries -= 1
            rest = parts[:start] + parts[start + size:]
            if still_differs(rest):
                parts = rest
            else:
                start += size
        size //= 2
    return parts
