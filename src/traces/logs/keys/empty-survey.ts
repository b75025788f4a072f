/** Stands in for the header and the survey that a log in Lockstep's own format has. */

import type { HeaderLine } from "../../../base/log/index.ts";
import { Ledger } from "../../input/index.ts";
import type { Survey } from "../log/survey.ts";

/** A service's log promises nothing about what it records, and the events of a key belong to no node's sequence. */
const header: HeaderLine = {
  trace: "lockstep/1",
  model: "",
  constants: {},
  nodes: [],
  logged: { variables: [], args: false, msg: false, pre: false, faults: false },
  order: [],
};

/** The survey of a log with only that header, for fitting the model and preparing its matcher. */
export const emptySurvey = (): Survey => ({
  header,
  lines: 0,
  nodes: new Map(),
  events: 0,
  operations: 0,
  actions: new Map(),
  extents: new Map(),
  losses: [],
  duplications: [],
  faults: new Map(),
  skipped: new Set(),
  input: new Ledger().summary(),
  notes: [],
  unchecked: [],
});
