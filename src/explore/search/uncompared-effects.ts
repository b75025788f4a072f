/** Finds what leaves the nodes of a search with `operations` without becoming part of an outcome, or comes after it. */
import { shortPath } from "../../instrumentation/interception/index.ts";
import { sourceOf } from "../outcome/violations.ts";
import { defaultTarget } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { UserCode } from "../scenario/user-code.ts";
import type { System } from "../system/system.ts";
import type { NodeTimer } from "../system/timer-keys.ts";
import { formatCount } from "./findings.ts";
import type { OmissionSite } from "./omissions.ts";

/** Whether a store is like `{ send() {} }`. */
const hasOnlyMethods = (store: object): boolean =>
  Object.getPrototypeOf(store)?.constructor?.name === "Object" &&
  Object.values(Object.getOwnPropertyDescriptors(store)).every(({ value }) => typeof value === "function");

/** `usedStores` are those that a node has called. See `Effects` for `silentReceivers`. */
export function uncomparedEffects(
  code: UserCode,
  settings: Settings,
  usedStores: ReadonlySet<string>,
  silentReceivers: ReadonlySet<string>,
): OmissionSite[] {
  if (!settings.staging) return [];
  const sites: OmissionSite[] = [];
  for (const [file, { who, site }] of code.runtime.disk.outputs)
    sites.push({ kind: "fileWrite", owner: who, subject: shortPath(file), ...sourceOf(site) });
  const standIns = [...(code.modules?.graph.standIns.used ?? [])].filter(
    (key) => settings.standIns.get(key) !== "real",
  );
  const stores = [...usedStores].filter((name) => name !== defaultTarget && hasOnlyMethods(settings.stores.get(name)!));
  if (standIns.length > 0) sites.push({ kind: "standInCall", owner: "", subject: standIns.join(", ") });
  const silent = [...new Set([...stores, ...silentReceivers])];
  if (silent.length > 0) sites.push({ kind: "storeWithoutData", owner: "", subject: silent.join(", ") });
  return sites;
}

const siteOfTimer = ({ delay, site }: Pick<NodeTimer, "delay" | "site">) => ({
  subject: `${formatCount(delay)} ms timer`,
  ...sourceOf(site),
});

/** The timers that were running when a run was ended, and the data that those keep changing. The user's own have an account. */
export function timerOmissions({ stages, enabled }: System): OmissionSite[] {
  const unfired = [...enabled.unfiredTimers.values()]
    .filter(({ site, hasFired }) => site.isInPackage || hasFired)
    .map((timer): OmissionSite => ({ kind: "unrefTimer", owner: timer.node.name, ...siteOfTimer(timer) }));
  if (!stages) return unfired;
  const { leftTimers, timerPaths } = stages.housekeeping;
  return [
    ...unfired,
    ...Array.from(leftTimers.values(), ({ kind, timer }) => ({ kind, owner: timer.node.name, ...siteOfTimer(timer) })),
    ...Array.from(
      timerPaths,
      ([owner, { timer }]): OmissionSite => ({ kind: "timerData", owner, ...siteOfTimer(timer) }),
    ),
  ];
}
