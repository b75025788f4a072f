/** The objects of `.spec` files, as the operations of a log are held against them. */
export { likelyObject, specificationOf } from "./specification.ts";
