/** Guesses linear laws between the numbers in a state, such as `permits + count(w in Worker where w.busy) = Limit`. */

export { lawsOf } from "./laws.ts";
