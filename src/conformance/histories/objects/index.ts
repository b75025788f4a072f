/** The objects of `.spec` files, as the operations of a log are held against them. */
export { likelyObject, objectByValues } from "./likely-object.ts";
export { isCalled } from "./logged-arguments.ts";
export { specificationOf } from "./specification.ts";
