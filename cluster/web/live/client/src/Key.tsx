// The legend of a picture that changes. An entry that is not drawn is invisible but keeps its room,
// so that the picture keeps its size.
import type { ComponentChildren } from "preact";

export function Key({ entries, drawn }: { entries: Record<string, ComponentChildren>; drawn: string[] }) {
  return (
    <p class="key">
      {Object.entries(entries).map(([mark, text]) => (
        <span key={mark} class={drawn.includes(mark) ? "" : "undrawn"}>
          {text}
        </span>
      ))}
    </p>
  );
}
