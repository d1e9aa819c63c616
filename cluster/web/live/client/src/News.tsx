// The latest events, in order. An event after a fault is timed from that fault; a click seeks to
// the event.
import { useState } from "preact/hooks";
import { SECOND } from "./playback";
import type { Frame, NewsItem } from "./types";
import { clock, duration } from "./words";

const SIGNS = { plain: "·", fault: "✕", bad: "▼", good: "✓", broken: "!" };

interface Props {
  items: NewsItem[];
  /** Older items were dropped. */
  cut: boolean;
  frame: Frame;
  /** The moment to which the page is wound back, if it is. */
  at?: number | null;
  seek: (us: number) => void;
  /** Show minutes to milliseconds instead of hours to seconds. */
  precise?: boolean;
}

export function News({ frame, at, seek, precise, ...newest }: Props) {
  // A click winds back, which would take the later lines away and move the one that was clicked. So
  // the list stays as it was while the page stands at that line.
  const [held, hold] = useState<typeof newest & { at: number }>();
  const { items, cut } = held && held.at === at ? held : newest;
  const timeOf = (us: number) => (precise ? clock(frame, us, 3).slice(3) : clock(frame, us));
  return (
    <div class="news">
      <ol>
        {cut && <li class="soft">These are the last {items.length} lines. Wind back to see earlier ones.</li>}
        {items.map((item, i) => {
          const fault = items.findLast((other, k) => k < i && other.tone === "fault");
          const since = fault && item.tone !== "fault" ? item.at_us - fault.at_us : Infinity;
          return (
            <li key={i} class={`${item.tone} ${item.at_us > (at ?? Infinity) ? "later" : ""}`}>
              <button
                type="button"
                onClick={() => {
                  hold({ items, cut, at: item.last_us });
                  seek(item.last_us);
                }}
              >
                <time>{since < 120 * SECOND ? `+${duration(since)}` : timeOf(item.at_us)}</time>
                <i>{SIGNS[item.tone]}</i>
                <span>
                  {item.text}
                  {item.last_us - item.at_us > SECOND && <small> within {duration(item.last_us - item.at_us)}</small>}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </div>
  );
}
