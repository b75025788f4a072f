/** Fetches the site's model files, and listens for changes to them. */
import type { Site } from "../../../output/view/index.ts";

export async function fetchSite(): Promise<Site> {
  const response = await fetch("./site.json", { cache: "no-cache" });
  if (!response.ok) throw new Error(`cannot load site.json: ${response.status} ${response.statusText}`);
  return await response.json();
}

/** Under `check view`, calls `handler` whenever the model, or a file that it uses, is saved. */
export function onSaved({ isLive }: Site, handler: (site: Site) => void): void {
  if (isLive) new EventSource("./saved").onmessage = () => fetchSite().then(handler);
}
