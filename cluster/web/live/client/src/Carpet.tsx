// The fleet, one cell per phone. A cell flashes when its node changes, so that a move of 50 ms is
// visible.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Key } from "./Key";
import { ABSENT, countOn, inCall, isAbsent, nodeOf, PRESERVED } from "./phones";
import type { FrameProps, Site } from "./types";
import { colourName, colourOf, count, number } from "./words";

const FLARE_MS = 900;
const FLARE_STEPS = 4;
const DETAIL_PX = 6; // a smaller cell has only its colour

class Painter {
  private phones = "";
  private readonly homes: number[];
  private readonly moved: Float64Array;
  private readonly painted: Uint16Array;
  private readonly tiles = new Map<number, Uint32Array>();
  private image: ImageData | null = null;
  private size = 1;
  private columns = 1;
  private animation = 0;

  constructor(
    private readonly canvas: HTMLCanvasElement,
    site: Site,
    /** Gets the marks of each picture, separated by blanks. */
    private readonly report: (marks: string) => void,
  ) {
    this.homes = site.phones.flatMap((range) => Array<number>(range.count).fill(range.home));
    this.moved = new Float64Array(this.homes.length).fill(-Infinity);
    this.painted = new Uint16Array(this.homes.length);
  }

  fit = () => {
    const n = Math.max(this.homes.length, 1);
    const width = Math.max(1, Math.floor(this.canvas.clientWidth * devicePixelRatio));
    const height = Math.floor(this.canvas.clientHeight * devicePixelRatio);
    this.size = Math.min(width, Math.floor(44 * devicePixelRatio));
    while (this.size > 1 && Math.floor(width / this.size) * Math.floor(height / this.size) < n) this.size--;
    this.columns = Math.floor(width / this.size);
    this.canvas.width = width;
    this.canvas.height = Math.max(height, Math.ceil(n / this.columns) * this.size);
    this.image = new ImageData(width, this.canvas.height);
    this.tiles.clear();
    this.painted.fill(0);
    this.paint();
  };

  show(phones: string) {
    const now = performance.now();
    const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    for (let i = 0; i < this.phones.length && !calm; i++) {
      if (nodeOf(phones.charCodeAt(i)) !== nodeOf(this.phones.charCodeAt(i))) this.moved[i] = now;
    }
    this.phones = phones;
    this.paint();
  }

  indexAt(x: number, y: number): number {
    const [column, row] = [x, y].map((px) => Math.floor((px * devicePixelRatio) / this.size)) as [number, number];
    return column < this.columns ? row * this.columns + column : Infinity;
  }

  private tile(code: number, away: boolean, flare: number): Uint32Array {
    const { size } = this;
    const pen = new OffscreenCanvas(size, size).getContext("2d", {
      willReadFrequently: true,
    }) as OffscreenCanvasRenderingContext2D;
    const colour = (name: string) => getComputedStyle(this.canvas).getPropertyValue(`--${name}`);
    const node = nodeOf(code);
    const side = size - (size > 3 ? Math.ceil(size / 9) : 0);
    const detailed = size >= DETAIL_PX;
    if (isAbsent(code)) {
      pen.strokeStyle = colour("soft");
      pen.strokeRect(0.5, 0.5, side - 1, side - 1);
      return new Uint32Array(pen.getImageData(0, 0, size, size).data.buffer);
    }
    pen.fillStyle = pen.strokeStyle = colour(node < 0 ? "fail" : colourName(node));
    pen.lineWidth = side / 4;
    if (node < 0 && detailed && !inCall(code))
      pen.stroke(new Path2D(`M1 1L${side - 1} ${side - 1}M1 ${side - 1}L${side - 1} 1`));
    else if (node < 0 && detailed) pen.fill(new Path2D(`M0 ${side}H${side}L${side / 2} 0Z`));
    else pen.roundRect(0, 0, side, side, detailed ? side / (away ? 2 : 7) : 0);
    pen.fill();
    pen.fillStyle = colour("flare");
    pen.globalAlpha = (0.8 * flare) / FLARE_STEPS;
    pen.fill();
    pen.globalAlpha = detailed ? 1 : 0.4;
    pen.fillStyle = colour("card");
    pen.beginPath();
    if (inCall(code) && node >= 0) pen.arc(side / 2, side / 2, detailed ? side / 5 : side, 0, 7);
    pen.fill();
    return new Uint32Array(pen.getImageData(0, 0, size, size).data.buffer);
  }

  /** The entries of the legend that explain a cell. */
  private marksOf(code: number, away: boolean, flare: number): string[] {
    const detailed = this.size >= DETAIL_PX;
    if (isAbsent(code)) return ["absent"];
    if (nodeOf(code) < 0) return detailed ? [inCall(code) ? "preserved" : "lost"] : [];

    const marks = detailed ? [away ? "away" : "home"] : [];
    if (inCall(code)) marks.push(detailed ? "call" : "pale");
    if (flare > 0) marks.push("moved");
    return marks;
  }

  private paint = () => {
    const { image, size, columns } = this;
    if (!image) return;
    const pixels = new Uint32Array(image.data.buffer);
    const now = performance.now();
    const marks = new Map<number, string[]>();
    let flaring = false;
    for (let i = 0; i < this.phones.length; i++) {
      const code = this.phones.charCodeAt(i);
      const away = nodeOf(code) !== this.homes[i];
      const flare =
        nodeOf(code) < 0 ? 0 : Math.max(0, Math.ceil(FLARE_STEPS * (1 - (now - (this.moved[i] ?? 0)) / FLARE_MS)));
      const key = code | (+away << 7) | (flare << 8);
      flaring ||= flare > 0;
      if (!marks.has(key)) marks.set(key, this.marksOf(code, away, flare));
      if (this.painted[i] === key) continue;
      this.painted[i] = key;
      const tile = this.tiles.get(key) ?? this.tile(code, away, flare);
      this.tiles.set(key, tile);
      const corner = (Math.floor(i / columns) * image.width + (i % columns)) * size;
      for (let y = 0; y < size; y++) pixels.set(tile.subarray(y * size, (y + 1) * size), corner + y * image.width);
    }
    this.canvas.getContext("2d")?.putImageData(image, 0, 0);
    this.report([...new Set([...marks.values()].flat())].sort().join(" "));
    clearTimeout(this.animation);
    if (flaring) this.animation = setTimeout(this.paint, FLARE_MS / FLARE_STEPS / 2);
  };
}

function describe({ site, frame }: FrameProps, index: number): string {
  const code = frame.phones.charCodeAt(index);
  let rest = index;
  for (const range of site.phones) {
    if (rest < range.count) {
      const server = site.processes[nodeOf(code)]?.name ?? (isAbsent(code) ? "not registered" : "no server");
      return `${range.sip ? "SIP phone" : "Phone"} ${countOn(range.number, rest)}: ${server}${inCall(code) ? ", in a call" : ""}`;
    }
    rest -= range.count;
  }
  return "";
}

export function Carpet(frameProps: FrameProps) {
  const { site, frame } = frameProps;
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<Painter | undefined>(undefined);
  const [marks, setMarks] = useState("");
  useLayoutEffect(() => {
    const element = canvas.current as HTMLCanvasElement;
    painter.current = new Painter(element, site, setMarks);
    const { fit } = painter.current;
    const sizes = new ResizeObserver(fit);
    const scheme = matchMedia("(prefers-color-scheme: dark)");
    sizes.observe(element);
    scheme.addEventListener("change", fit);
    return () => {
      sizes.disconnect();
      scheme.removeEventListener("change", fit);
    };
  }, [site]);
  useLayoutEffect(() => painter.current?.show(frame.phones), [site, frame.phones]);
  const absent = frame.phones.split(ABSENT).length - 1;
  const talking = frame.phones.split(PRESERVED).length - 1;
  const lost = frame.processes.reduce((n, p) => n - (p.serves ? p.phones : 0), frame.phones.length - absent);
  return (
    <div class="carpet">
      <p class="shares">
        {frame.processes.map(
          (p, node) =>
            p.serves &&
            p.phones > 0 && (
              <span key={p.name}>
                <i style={{ background: colourOf(node) }} />
                <b>{number(p.phones)}</b> on {p.name}
              </span>
            ),
        )}
        {lost > 0 && (
          <span>
            <i class="lost" />
            <b>{number(lost)}</b> without a server{talking > 0 && `, ${number(talking)} of them in a call`}
          </span>
        )}
        {absent > 0 && <span>{count(absent, "SIP phone")} not registered</span>}
      </p>
      <div>
        <canvas
          ref={canvas}
          role="img"
          aria-label={`${count(frame.phones.length, "phone")}, one cell each`}
          onPointerMove={(e) => {
            e.currentTarget.title = describe(frameProps, painter.current?.indexAt(e.offsetX, e.offsetY) ?? Infinity);
          }}
        />
      </div>
      <Key
        drawn={marks.split(" ")}
        entries={{
          home: "■ at home",
          away: "● on a backup",
          call: (
            <>
              <i class="in-call" /> in a call
            </>
          ),
          pale: "pale: in a call",
          lost: "✕ no server",
          preserved: "▲ no server, call goes on",
          ...(site.phones.some((range) => range.sip) && { absent: "□ SIP, not registered" }),
          moved: (
            <>
              <i class="flare" /> just registered
            </>
          ),
        }}
      />
    </div>
  );
}
