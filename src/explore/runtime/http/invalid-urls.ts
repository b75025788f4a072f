/**
 * Notes the first URL that a node cannot send a request to, because it cannot be parsed. Code that catches the error skips
 * the rest of its work. That is correct if it validates its input this way, so the call is not refused.
 */
import { atSite } from "../errors/node-error.ts";
import { callerSite } from "../errors/source-lines.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { outsideActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";

const notingInvalidUrl: Substitute = ({ activity, original }, url: unknown) => {
  try {
    return original();
  } catch (error) {
    if (activity.node && Object(error).code === "ERR_INVALID_URL")
      activity.node.network.hosts.invalidUrl ??= `${activity.who} uses the invalid URL ${JSON.stringify(String(url))}${atSite(outsideActivity(callerSite))}`;
    throw error;
  }
};

/**
 * Code also calls `new URL` to test a text, so it counts only if it gets an invalid base, as it always does from `fetch`,
 * `Request` and axios, or if a part of the URL is `undefined`.
 */
const parseUrl: Substitute = (invocation, url, ...base) =>
  (base.length > 0 && !URL.canParse(String(base[0]))) || String(url).includes("undefined")
    ? notingInvalidUrl(invocation, url)
    : invocation.original();

export function hookInvalidUrls(patches: Patches, realm: Realm): void {
  for (const owner of [realm, process.getBuiltinModule("node:url")]) patches.hook(owner, "URL", parseUrl);
  patches.hook(URL.prototype, "constructor", parseUrl);
  for (const name of ["node:http", "node:https"])
    patches.hookAll(process.getBuiltinModule(name), { request: notingInvalidUrl, get: notingInvalidUrl });
}
