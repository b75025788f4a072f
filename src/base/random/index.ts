/** The seeded pseudorandom number generator behind random walks of models and simulations of implementations. */
export { sfc32 } from "./sfc32.ts";
