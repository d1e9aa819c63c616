// The rule that is broken at the moment that is shown, and what the picture marks for it: the servers
// and entries that its sentence names, and the messages that carried those votes or entries.
import { get, useAnswer } from "../api";
import type { Playback } from "../playback";
import type { Breach, FrameProps, Message, NewsItem } from "../types";

/** The messages are looked for this many election timeouts before the breach, and marked as long after it. */
const NEAR = 2;

export interface Blame {
  breach?: Breach;
  nodes: string[];
  entries: number[];
  messages: Message[];
}

function hasCaused(m: Message, breach: Breach, entries: number[]): boolean {
  if (!m.received_us || m.received_us > breach.at_us) return false;
  if (breach.term)
    return m.type === "vote_result" && !!m.fields.granted && (m.to === breach.node || m.term === breach.term);

  const { prev = 0, entries: count = 0 } = m.fields;
  return m.type === "append" && entries.some((index) => index > prev && index <= prev + count);
}

export function useBlame({ site, frame, playback }: FrameProps & { playback: Playback }): Blame {
  const breach = playback.breaches.value.findLast((one) => one.at_us <= frame.at_us);
  const near = NEAR * site.election_timeout_us;
  const { value: before = [] } = useAnswer(`${breach?.at_us} ${playback.changes.value}`, async () => {
    if (!breach) return [];

    const span = { from_us: Math.max(0, breach.at_us - near), until_us: breach.at_us };
    return (await get<{ messages: Message[] }>("messages", { run: playback.run, ...span })).messages;
  });
  if (!breach) return { nodes: [], entries: [], messages: [] };

  const words = [breach.node, ...breach.text.split(/[^\w-]+/)];
  const entries = [...breach.text.matchAll(/\bentry (\d+)/g)].map((found) => Number(found[1]));
  const causes = frame.at_us - breach.at_us < near ? before.filter((m) => hasCaused(m, breach, entries)) : [];
  return {
    breach,
    nodes: site.processes.map((m) => m.name).filter((name) => words.includes(name)),
    entries,
    // Of a message that was repeated, only the last.
    messages: [...new Map(causes.map((m) => [`${m.from} ${m.to}`, m])).values()],
  };
}

/** The list of events with the breaches so far. An election that breaks a rule gets no tick. */
export function withBreaches(items: NewsItem[], breaches: Breach[], now: number): NewsItem[] {
  const past = breaches.filter((one) => one.at_us <= now && one.at_us >= (items[0]?.at_us ?? 0));
  const isWrong = (item: NewsItem) => item.tone === "good" && past.some((one) => one.term && one.at_us === item.at_us);
  return [
    ...items.map((item): NewsItem => (isWrong(item) ? { ...item, tone: "bad" } : item)),
    ...past.map(
      ({ at_us, text }): NewsItem => ({ at_us, last_us: at_us, tone: "broken", text: `Rule broken: ${text}` }),
    ),
  ].sort((a, b) => a.at_us - b.at_us);
}
