// Requests to the server, and a hook that holds the answer of one.
import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { parseExactly } from "./exact";
import { isReplay, replayed, replayedCommand } from "./replay";
import { query, route, token } from "./route";
import type { Session } from "./types";

export const session = signal<Session | null>(null);
/** The process whose power this page cut last. Its machine may be the one that serves the page. */
export const poweredOff = signal("");

export function powerHint(name: string): string | undefined {
  const hints = session.peek()?.power_hints ?? {};
  return Object.hasOwn(hints, name) ? hints[name] : undefined;
}

/** A command for the user to type. It names the cluster, because the last `up` may have named another. */
export function toType(words: string): string {
  const name = session.peek()?.cluster;
  if (!name || session.peek()?.simulated) return `rehome ${words}`;

  const quoted = /^[\w.+-]+$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
  return `rehome ${words} --cluster ${quoted}`;
}

const SILENT = "The server of this page does not answer.";
const LATE = "The server of this page is slow to answer, so what the page shows may be out of date.";
const RESTARTED = "This page shows an earlier start, and its token is no longer valid.";
export const isRestarted = (message: string) => message.startsWith(RESTARTED);
export const isAway = (message: string) => message.startsWith(SILENT);
export const isLate = (message: string) => message.startsWith(LATE);

function machineAdvice(): string {
  const hint = powerHint(poweredOff.peek());
  const power = hint ? ` If it ran on the machine of ${poweredOff.peek()}, run \`${hint}\`.` : "";
  return `${power} While the cluster is up, \`${toType("open")}\` starts the server and prints its address.`;
}

/** The message to show when a connection to the server has failed. */
export function away(): string {
  const { simulated, machines } = session.peek() ?? {};
  if (simulated) return `${SILENT} If \`rehome open --sim\` has ended, run it again, and open its new address.`;
  if (machines) return SILENT + machineAdvice();

  const past = `What it shows is out of date. If the cluster was restarted, run \`${toType("open")}\` again.`;
  return `${SILENT} ${past} If the recorder was killed, run \`${toType("start recorder")}\`.`;
}

/** The message to show when the server is only silent, as a busy machine is, or one without power. */
export const late = () => (session.peek()?.machines ? LATE + machineAdvice() : LATE);

/** Why the server has refused a request. Each `up` makes a new token, so one that was accepted before is of an earlier start. */
function refusalIn(response: Response, body: { error: string }): string {
  if (response.status !== 401 || !session.peek()) return body.error;
  if (session.peek()?.simulated) return `${RESTARTED} Open the address that \`rehome open --sim\` has printed.`;
  return `${RESTARTED} Run \`${toType("open")}\`, and this tab will follow.`;
}

/** A URL with the token in its query, for links and streams, which cannot send a header. */
export const address = (path: string, values: object = {}) => `api/v1/${path}?${query({ ...values, token })}`;

/** Why the server refused a stream; empty if it does not. EventSource hides the response, so fetch
 * it again. */
export async function refusalOf(stream: string): Promise<string> {
  try {
    const response = await fetch(stream);
    if (!response.ok) return refusalIn(response, await response.json());

    await response.body?.cancel();
    return "";
  } catch {
    return "";
  }
}

export async function get<T>(path: string, values: object = {}, init: RequestInit = {}): Promise<T> {
  if (isReplay) return (await replayed(path, { run: route.peek().run, ...values })) as T;

  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`api/v1/${path}?${query(values)}`, { ...init, headers }).catch(() => {
    throw new Error(away());
  });
  const body = path === "commands" ? parseExactly(await response.text()) : await response.json();
  if (!response.ok) throw new Error(refusalIn(response, body));
  return body;
}

export const post = <T>(path: string, body: unknown) =>
  get<T>(path, {}, { method: "POST", body: JSON.stringify(body) });

/** Runs `rehome WORDS --json`. A failed or inconclusive verdict is a result, not an error. */
export async function rehome<T>(...words: string[]): Promise<T> {
  if (isReplay) return (await replayedCommand(words, route.peek().run)) as T;

  const done = await post<{ exit: number; output: T; said: string }>("commands", words);
  if (done.exit !== 0 && done.output === null) throw new Error(done.said.replace(/^rehome: /, ""));
  return done.output;
}

export const reason = (error: unknown) => (error instanceof Error ? error.message : `${error}`);

/** Calls `ask` again when `key` has changed and then stayed the same for `restMs`. */
export function useAnswer<T>(key: string, ask: () => Promise<T>, restMs = 0): { value?: T; error?: string } {
  const [answer, setAnswer] = useState<{ value?: T; error?: string }>({});
  useEffect(() => {
    let wanted = true;
    const timer = setTimeout(
      () =>
        ask().then(
          (value) => wanted && setAnswer({ value }),
          (error) => wanted && setAnswer({ error: reason(error) }),
        ),
      restMs,
    );
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [key]);
  return answer;
}
