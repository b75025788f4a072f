/** The objects of `.spec` files, as the operations of a log are held against them. */
export { isCalled } from "./logged-call.ts";
export { likelyObject, specificationOf } from "./specification.ts";
