/** All cores, on a host that sends no special headers. */

/**
 * Installs the service worker that adds them, and says whether loading the page again would bring more cores. The page is never
 * reloaded behind anybody's back: a first visit has its verdict at once, from one core.
 */
export async function isolate(): Promise<boolean> {
  try {
    if (crossOriginIsolated || navigator.serviceWorker.controller) return false;
    await navigator.serviceWorker.register("./isolation.js");
    await navigator.serviceWorker.ready;
    return navigator.hardwareConcurrency > 1;
  } catch {
    return false; // there are no service workers without HTTPS, and in some private windows
  }
}
