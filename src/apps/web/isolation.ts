/** A service worker that adds the headers which a plain file server does not send. It keeps nothing. */
import { isolationHeaders } from "../../output/view/index.ts";

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/** Other pages may lie in this folder and below it, and would no longer load what they take from elsewhere. */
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
