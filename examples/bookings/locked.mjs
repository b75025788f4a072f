// The same check of the fixed service, in which each write first locks the workshop's row.
import { definitionOf } from "./index.mjs";

export default definitionOf("--lock");
