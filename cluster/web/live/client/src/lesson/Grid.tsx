// Whole logs as rows of terms, as in Figure 7 of the Raft paper. It has room for more servers than the scene.
import { termColour } from "../raft/nodes";
import type { Place } from "./guide";
import type { Marks } from "./marks";
import { hasRivals, noteOf, roleOf } from "./Scene";

export function Grid({ place, marks: { columns, rows } }: { place: Place; marks: Marks }) {
  return (
    <table class="terms-grid" style={{ "--columns": Math.max(columns.length, 12), "--rows": Math.max(rows.length, 5) }}>
      <thead>
        <tr>
          <th>entry</th>
          {columns.map((index) => (
            <th key={index}>{index}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ node, cells }) => (
          <tr key={node.name} class={`is-${roleOf(place, node)}`}>
            <th>
              <b>{node.name}</b> {roleOf(place, node)}
              {roleOf(place, node) === "leader" && hasRivals(place) && ` of term ${node.raft.term}`}
              <small>{noteOf(place, node)}</small>
            </th>
            {cells.map(({ box }, i) => (
              <td key={columns[i]}>
                {box && (
                  <div class={`box ${box.look}`} style={{ "--term": box.term && termColour(box.term) }}>
                    {box.term}
                  </div>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
