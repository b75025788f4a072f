/** Enables multi-threading on hosts that do not send the cross-origin isolation headers. */

/**
 * Installs the service worker that adds the headers, and returns whether a reload would enable more CPU cores. The page
 * never reloads automatically: a first visit gets its verdict immediately, on one core.
 */
export async function isolate(): Promise<boolean> {
  try {
    if (crossOriginIsolated || navigator.serviceWorker.controller) return false;
    await navigator.serviceWorker.register("./isolation.js");
    await navigator.serviceWorker.ready;
    return navigator.hardwareConcurrency > 1;
  } catch {
    return false; // service workers are unavailable without HTTPS and in some private windows
  }
}
