"""Transcripts of commands that always print the same figures.

Such a transcript is a piece of the real output, in which `…` stands for whatever is left out. Only white space may differ."""
import difflib
import re

ELLIPSIS = "…"
WORD = re.compile(r"\w+(?:[.:]\d+)*|\S")
UNITS = {"ms", "s", "min"}
SAME_WORDS_MIN = 0.6  # with fewer, a person must decide what the page should show


def locate(piece: list[str], words: list[str], start: int) -> int | None:
    """The first index, from `start` on, at which the words have this piece."""
    return next((at for at in range(start, len(words) + 1) if words[at:at + len(piece)] == piece), None)


def first_difference(shown: str, printed: str) -> str | None:
    """The first line of the transcript that is not printed at its place, or None."""
    words = WORD.findall(printed)
    start = 0
    for text in shown.split(ELLIPSIS):
        piece: list[str] = []
        end = start
        for line in text.splitlines():
            piece += WORD.findall(line)
            at = locate(piece, words, start)
            if at is None:
                return line.strip()
            end = at + len(piece)
        start = end
    return None


def masked(text: str) -> list[str]:
    return ["#" if word[0].isdigit() or word in UNITS or word == "-" else word for word in WORD.findall(text)]


def counterpart(text: str, printed: str) -> tuple[int, int] | None:
    """The span of the output that is most like a piece of the transcript, apart from its figures."""
    found = list(WORD.finditer(printed))
    piece, words = masked(text), masked(printed)

    at = locate(WORD.findall(text), [word[0] for word in found], 0)
    if at is None:
        at = locate(piece, words, 0)
    if at is not None:
        return found[at].start(), found[at + len(piece) - 1].end()

    blocks = difflib.SequenceMatcher(None, piece, words, autojunk=False).get_matching_blocks()
    blocks = [block for block in blocks if block.size > 1]
    if sum(block.size for block in blocks) < SAME_WORDS_MIN * len(piece):
        return None

    first = max(0, blocks[0].b - blocks[0].a)
    last = min(len(words), blocks[-1].b + len(piece) - blocks[-1].a) - 1
    return found[first].start(), found[last].end()


def renewed(shown: str, printed: str) -> str | None:
    """The transcript with the figures of the output, and the same omissions. None if the output has changed too much."""
    pieces = shown.split(ELLIPSIS)
    for nth, text in enumerate(pieces):
        if not text.strip():
            continue

        span = counterpart(text, printed)
        if span is None:
            return None

        new = printed[span[0]:span[1]]
        if WORD.findall(new) != WORD.findall(text):
            pieces[nth] = text.replace(text.strip(), new)
        printed = printed[span[1]:]
    return ELLIPSIS.join(pieces)
