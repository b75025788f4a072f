import { lockstep, simulate } from "lockstep";
import definition from "./compaction.mjs";

await simulate(definition, { seeds: 2 });
const search = Object.keys(definition.searches).filter((name) => ["small", "batches"].includes(name));
console.log(Object.keys((await lockstep(definition, {}, { search, maxStates: 300, partial: true })).searches).join());
