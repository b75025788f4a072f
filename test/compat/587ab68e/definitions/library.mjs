import { lockstep, simulate } from "lockstep";
import definition from "./compaction.mjs";

await simulate(definition, { seeds: 2 });
const searches = Object.fromEntries(Object.entries(definition.searches).filter(([name]) => ["small", "batches"].includes(name)));
const report = await lockstep({ ...definition, searches }, {}, { search: "all", maxStates: 300, partial: true });
console.log(Object.keys(report.searches).join());
