// The same check with serializable reads, which a member answers from its own copy.
import { Cluster } from "./cluster.mjs";
import { definitionOf } from "./index.mjs";

export default definitionOf(new Cluster(), { serializable: true });
