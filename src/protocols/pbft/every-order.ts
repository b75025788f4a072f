/** For lock-step without its corridor: whatever arrives in whatever order. It ends where the liar has few kinds of lies. */
import { everyOrder } from "./bounds.ts";
import pbft from "./index.ts";

export default { ...pbft, within: everyOrder };
