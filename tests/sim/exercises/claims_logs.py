"""Judges the lists `logs` and `entries` of an answer by what each server has written to its disk."""
import re

from case import END, Case
from claims_facts import change_text
from record import Json, Server

TERMS_MAX = 24


def states_of(case: Case, server: Server) -> set[str]:
    """A follower without a vote is named by its membership, which a change leaves in doubt until the server has it committed."""
    if not server.runs or server.hangs:
        return {"hung" if server.hangs else "down"}
    if server.state["role"] != "follower":
        return {server.state["role"]}

    lists = [server.state["members"], case.record.committed_members(END)]
    return {members.get(server.name, "spare").replace("voter", "follower") for members in lists}


def judge_log(case: Case, item: Json, server: Server) -> None:
    case.keys("log", item, "node state term first terms commit overwritten stored")
    case.demand("log state", item["state"] in states_of(case, server), item, states_of(case, server))
    case.same("log term", [server.name, item["term"]], [server.name, server.state["term"]])
    case.same("log commit", [server.name, item["commit"]], [server.name, server.state["commit"]])
    case.same("log overwritten", [server.name, item["overwritten"]], [server.name, sorted(server.overwritten)])
    case.same("log stored", [server.name, item["stored"]], [server.name, server.disk["synced"]])

    terms = [server.log.get(index, {}).get("term") for index in range(item["first"], server.last + 1)]
    case.same("log terms", [server.name, item["first"] + len(item["terms"]) - 1, item["terms"]], [server.name, server.last, terms])
    case.demand("log first", item["first"] - 1 <= max(server.disk["snapshot"], server.covered, server.last - TERMS_MAX), item, server.disk)


def content_of(entry: Json) -> Json:
    if "members" in entry:
        return {"kind": "members", "text": f"members: {change_text(entry['change'])}" if "change" in entry else "the first members"}
    if "commands" not in entry:
        return {"kind": "empty", "text": "empty"}

    first, *more = entry["commands"]
    if first["kind"] == "forward":
        text = f"write of {first['number']} = {first['value'] or 'off'}{', and more' if more else ''}"
        return {"kind": "write", "text": text, "number": first["number"], "value": first["value"] or None}
    texts = {"node_down": f"{first['about']} is considered dead", "config": f"configuration: {re.sub('=$', ' is deleted', first['value'])}"}
    return {"kind": "other", "text": f"{texts.get(first['kind'])}{', etc.' if more else ''}"}


def judge_entry(case: Case, item: Json, servers: list[Server]) -> None:
    case.keys("entry", item, "index term kind text number value on_disk not_on_disk in_snapshot")
    index = item["index"]
    holders = [one for one in servers if one.log.get(index, {}).get("term") == item["term"]]
    content = {key: value for key, value in item.items() if key in ("kind", "text", "number", "value")}
    case.demand("entry content", content == content_of(holders[0].log[index]), item, holders[0].log[index])

    # A server may have an entry both in its log and in its snapshot.
    stored = {one.name for one in holders if index <= one.disk["synced"]}
    in_snapshot = {one.name for one in holders if index <= one.disk["snapshot"] and one.name in item["in_snapshot"]}
    places = {"on_disk": stored - in_snapshot, "not_on_disk": {one.name for one in holders} - stored, "in_snapshot": in_snapshot}
    for place, names in places.items():
        case.same(f"entry {place}", [index, item[place]], [index, case.in_order(names)])


def judge(case: Case, raft: Json) -> None:
    """A spare that no leader was asked to add may be left out."""
    told = [item["node"] for item in raft["logs"]]
    asked = {order.fields["text"] for order in case.record.orders if order.fields["verb"] == "membership"}
    left_out = {case.exercise.newcomer} - {*told, *asked}
    case.same("logs", told, case.in_order({*case.record.servers} - left_out))
    servers = [case.record.servers[name] for name in told]
    for item, server in zip(raft["logs"], servers):
        judge_log(case, item, server)

    listed = [(item["index"], item["term"]) for item in raft["entries"]]
    held = {(index, entry["term"]) for one in servers for index, entry in one.log.items()
            if index > one.covered or (index, entry["term"]) in listed}
    case.same("entries", listed, sorted(held))
    for item in raft["entries"]:
        judge_entry(case, item, servers)
