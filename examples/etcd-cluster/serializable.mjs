// The same check with serializable reads, which a member answers from its own copy.
import { definitionOf } from "./index.mjs";

export default definitionOf({ serializable: true });
