/** Adapts the objects in `.spec` files for checking logged operations against them. */
export { likelyObject, objectByValues } from "./likely-object.ts";
export { hasRole } from "./logged-arguments.ts";
export { specificationOf } from "./specification.ts";
