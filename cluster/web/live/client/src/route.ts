// The current view. It is kept in the URL fragment, so links and the back button work.
import { signal } from "@preact/signals";
import { isReplay } from "./replay";

export interface Route {
  view?: string;
  run?: string;
  other?: string;
  call?: string;
  /** Of a lesson, from 1. With `play`, it goes on from there to the next. */
  step?: string;
  play?: string;
}

const given = new URLSearchParams(location.hash.slice(1));

/** Moves the token out of the address, so that it is not copied with a link. */
function takeToken(): string {
  const found = given.get("token") ?? localStorage.getItem("token") ?? "";
  given.delete("token");
  history.replaceState(null, "", `#${given}`);
  return found;
}

export const token = isReplay ? "" : takeToken();

/** Gives the token to the other tabs of this address: to those that a link opens, and to those that still show an
 * earlier start of the cluster. Call it once the server has accepted the token, so that an old address spoils no tab. */
export function shareToken() {
  if (isReplay) return;

  localStorage.setItem("token", token);
  addEventListener("storage", (e) => e.key === "token" && e.newValue && location.reload());
}

export const route = signal<Route>(Object.fromEntries(given));

addEventListener("hashchange", () => {
  const now = new URLSearchParams(location.hash.slice(1));
  if (now.has("token")) location.reload();
  else route.value = Object.fromEntries(now);
});

export function query(values: object): string {
  return `${new URLSearchParams(Object.entries(values).filter(([, value]) => value !== undefined))}`;
}

export const link = (to: Route) => `#${query(to).replaceAll("%2F", "/")}`;
