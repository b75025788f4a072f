/**
 * PBFT with no restriction on the delivery order in lock-step. The search terminates only if the Byzantine replica is
 * limited to a few types of forged message.
 */
import { everyOrder } from "./bounds.ts";
import pbft from "./index.ts";

export default { ...pbft, within: everyOrder };
