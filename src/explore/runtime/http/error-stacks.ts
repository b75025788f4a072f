/**
 * Leaves the frames of the search out of a server's stack traces. They differ between a step and its replay, and error
 * pages, such as that of Express, put them into the response.
 */
import type { Patches } from "../globals/patches.ts";
import type { Realm } from "../values/realm.ts";

const isStepStart = (frame: NodeJS.CallSite): boolean =>
  frame.getFunctionName() === "runSync" && Boolean(frame.getTypeName()?.endsWith("NodeInstance"));

export function hookErrorStacks(patches: Patches, realm: Realm): void {
  patches.hook(realm.Error, "prepareStackTrace", ({ activity, original }, error: Error, frames: NodeJS.CallSite[]) => {
    const end = activity.node?.network.hasListened ? frames.findIndex(isStepStart) : -1;
    return end < 0 ? original() : original([error, frames.filter((frame, at) => at < end || frame.isAsync())]);
  });
}
