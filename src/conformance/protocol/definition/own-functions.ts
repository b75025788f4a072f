/** The functions of Lockstep that a protocol's code may call, and whose variables are not state of that code. */
import { isSame, pageOf, persistentMap } from "../runtime/index.ts";
import { effectsOf } from "./effects.ts";
import { ruleHelpers } from "./rules.ts";

export const protocolFunctions: readonly object[] = [persistentMap, pageOf, isSame, effectsOf, ...ruleHelpers];
