// Requests to the server, and a hook that holds the answer of one.
import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { query, token } from "./route";
import type { Session } from "./types";

export const AWAY = "The server of this page does not answer. If the recorder was killed, run `rehome start recorder`.";
export const session = signal<Session | null>(null);

/** For links and streams, which cannot send a header. */
export const address = (path: string, values: object = {}) => `api/v1/${path}?${query({ ...values, token })}`;

export async function get<T>(path: string, values: object = {}, init: RequestInit = {}): Promise<T> {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`api/v1/${path}?${query(values)}`, { ...init, headers }).catch(() => {
    throw new Error(AWAY);
  });
  const body = await response.json();
  if (!response.ok) throw new Error(body.error);
  return body;
}

/** Runs `rehome WORDS --json`. A verdict that is not a pass is an answer, too. */
export async function rehome<T>(...words: string[]): Promise<T> {
  const done = await get<{ exit: number; output: T; said: string }>(
    "commands",
    {},
    { method: "POST", body: JSON.stringify(words) },
  );
  if (done.exit !== 0 && done.output === null) throw new Error(done.said.replace(/^rehome: /, ""));
  return done.output;
}

export const reason = (error: unknown) => (error instanceof Error ? error.message : `${error}`);

/** Asks again when the key changes, once it has rested for `restMs`. */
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
