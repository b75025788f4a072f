// The same check of the fixed service, in which each write first locks the workshop's row.
import { definitionOf } from "./index.mjs";
import { Service } from "./service.mjs";

export default definitionOf(new Service("--lock"));
