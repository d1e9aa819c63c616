"""Small random sites: sound and flawed ones, in one place or several, idle or overloaded, with and without guesses,
branches, named links and a contact centre."""

import random
from typing import Any

Row = dict[str, Any]


def placed(row: Row, place: str | None) -> Row:
    return {**row, "place": place} if place else row


def servers(rand: random.Random, subscribers: list[str], centres: list[str]) -> Row:
    def place(nth: int) -> str | None:
        if not centres:
            return None
        return rand.choice(centres) if rand.random() < 0.2 else centres[nth % len(centres)]

    def sides() -> list[tuple[int, str]]:
        return list(enumerate("A" if rand.random() < 0.15 else "AB"))

    nodes = [placed({"name": "pub", "role": "publisher", "host": 1, "services": []}, place(0))]
    nodes += [placed({"name": name, "role": "subscriber", "host": 2 + n, "services": ["callmanager", "ctimanager"]}, place(n))
              for n, name in enumerate(subscribers)]
    wiring = rand.choices(subscribers, k=2) if rand.random() < 0.3 else subscribers
    return {
        "nodes": nodes,
        "peripheral_gateways": [
            placed({"name": f"pg{side.lower()}", "side": side, "host": 21 + n, "pair": 5000, "ctimanager": wiring[n]}, place(n))
            for n, side in sides()],
        "controllers": [placed({"name": f"icm{side.lower()}", "side": side, "host": 31 + n}, place(n)) for n, side in sides()],
    }


def add_guesses(rand: random.Random, site: Row) -> None:
    site["guessed"] = rand.sample(["places", "links", "gateways", "channels", "traffic"], rand.randint(1, 5))
    marks = ["server"] + [word for word in ("place", "ctimanager") if rand.random() < 0.6]
    for side in site["peripheral_gateways"] + site["controllers"]:
        side["guessed"] = [word for word in marks if word == "server" or word in side]


def add_branches(rand: random.Random, site: Row) -> None:
    centres = sorted({node["place"] for node in site["nodes"]})
    site["branches"] = [
        {"name": name, "count": rand.randint(2, most), "first": 3000 + 1000 * n, "phones": 1 + n, "srst": rand.random() < 0.5,
         "group": rand.choice(site["groups"])["name"], "links": rand.choice([centres, centres, centres[:1]])}
        for n, (name, most) in enumerate((("Kiosk", 25), ("School", 4)))]
    if len(centres) == 2:
        site["links"] = [{"name": f"core{n}", "between": centres} for n in range(rand.randint(1, 2))]


def remove_contact_centre(site: Row) -> None:
    site.update(peripheral_gateways=[], controllers=[], skills=[], dialled=[], agents=[])
    site["traffic"] = {"phone_calls_per_second": 0.5, "talk": "2s"}


def draw(seed: int) -> Row:
    """The topology of a seed. As JSON, it is a valid file."""
    rand = random.Random(seed)
    subscribers = [f"sub{n + 1}" for n in range(rand.randint(2, 3))]
    centres = ["East", "West"][:rand.choice([0, 1, 2, 2])]
    spreads: list[list[str | None]] = [[None], [*centres, "Town"], [*centres, "Town", "Shop"]]
    places = rand.choice(spreads)
    groups = ["one", "two"]
    agents = [rand.randint(2, 6) for _ in groups]
    talk, wrapup = rand.randint(2, 5), rand.choice([1, 6])
    load = rand.choice([0.3, 0.7, 2.0])

    site: Row = {
        "name": f"site{seed}",
        **servers(rand, subscribers, centres),
        "fleets": [{"name": "floor", "host": 41}],
        "groups": [{"name": name, "members": rand.sample(subscribers, 1 if rand.random() < 0.25 else 2)} for name in groups],
        "phones": [placed({"first": 1000 * (n + 1), "count": agents[n] + rand.randint(0, 5), "group": name}, rand.choice(places))
                   for n, name in enumerate(groups)],
        "gateways": [placed({"name": f"gw{n}", "channels": 30, "group": rand.choice(groups), "trunk": rand.random() < 0.4},
                            rand.choice(places)) for n in range(rand.choice([1, 2, 2, 3]))],
        "skills": [{"name": "help", "number": 1}],
        "dialled": [{"number": f"700{n}", "group": rand.choice(groups), "skill": "help", "pair": 5000}
                    for n in range(rand.randint(1, 2))],
        "agents": [{"first": 100 * (n + 1), "count": count, "phone": 1000 * (n + 1), "skill": "help", "pair": 5000}
                   for n, count in enumerate(agents)],
        "traffic": {"agent_calls_per_second": round(load * sum(agents) / (talk + wrapup), 3),
                    "talk": f"{talk}s", "wrapup": f"{wrapup}s", "patience": "5s"},
    }
    if rand.random() < 0.35:
        add_guesses(rand, site)
    if centres and rand.random() < 0.6:
        add_branches(rand, site)
    if rand.random() < 0.3:
        for gateway in site["gateways"][1:]:
            gateway["channels"] = 1
    if rand.random() < 0.25:
        remove_contact_centre(site)
    return site
