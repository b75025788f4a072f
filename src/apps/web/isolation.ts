/**
 * A service worker that adds the cross-origin isolation headers that a plain static host does not send. It caches
 * nothing. It takes effect from the next page load, and reloading at once would delay the first verdict. So a first
 * visit uses one core.
 */
import { isolationHeaders } from "../../output/view/index.ts";

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/** Isolate only our own files. Other pages in or below this folder could no longer load cross-origin resources. */
const ours = ["./", "index.html", "worker.js", "thread.js"].map((name) => new URL(name, location.href).pathname);

async function isolated(request: Request): Promise<Response> {
  const response = await fetch(request);
  if (!response.ok) return response;
  return new Response(response.body, { headers: { ...Object.fromEntries(response.headers), ...isolationHeaders } });
}

addEventListener("fetch", (event) => {
  const fetching = event as FetchEvent;
  if (ours.includes(new URL(fetching.request.url).pathname)) fetching.respondWith(isolated(fetching.request));
});
