import type { Mapping } from "lockstep";
import { mapping as orders } from "./order.map.ts";

export const mapping: Mapping = { ...orders, ordered: "file", loggedFaults: true, deadline: 60_000, complete: true };
