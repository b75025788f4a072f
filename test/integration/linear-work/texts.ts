/** Generates models that repeat one construct a given number of times and contain almost nothing else. */

const many = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_none, at) => `${line(at)}\n`).join("");

const variable = "state x: 0..3 = 0\n";
const process = (body: string, size = 2) => `process P as p[1..${size}] { durable x: 0..3 = 0\n${body}}\n`;
const action = (code: string, guard = "x = 0") => `action act when ${guard} {\n${code}}\n`;
const step = "when x = 0 { x := 1 }";

/** The generators, keyed by the repeated construct. */
export const texts: Readonly<Record<string, (count: number) => string>> = {
  variables: (count) => many(count, (at) => `state x${at}: 0..3 = 0`),
  parameters: (count) => `${many(count, (at) => `param P${at} = 3`)}${variable}`,
  types: (count) => `${many(count, (at) => `type T${at} = A${at} | B${at}(x: 0..3)`)}${variable}`,
  "cases of a variant": (count) =>
    `type T = ${many(count, (at) => `${at > 0 ? "| " : ""}C${at}`)}state x: T = C0\n${action("x := C1\n", "x = C0")}`,
  "arms of a match": (count) =>
    `type T = ${many(count, (at) => `${at > 0 ? "| " : ""}C${at}`)}state x: T = C0\n${action(
      `match x {\n${many(count, (at) => `C${at} { x := C1 }`)}}\n`,
      "x = C0",
    )}`,
  "fields of a record": (count) => `type T = {\n${many(count, (at) => `f${at}: 0..3,`)}}\nstate x: T = {
${many(count, (at) => `f${at}: 0,`)}}\n${action("x.f0 := 1\n", "x.f0 = 0")}`,
  members: (count) => process(`action act ${step}\n`, count),
  definitions: (count) =>
    `${variable}${many(count, (at) => `define d${at}(y: 0..3) = ${at > 0 ? `d${at - 1}(y)` : "y + x"}`)}`,
  actions: (count) => `${variable}${many(count, (at) => `action a${at} ${step}`)}`,
  "actions of a process": (count) => process(many(count, (at) => `action a${at} ${step}`)),
  "steps of a task": (count) => process(`task t {\n${many(count, (at) => `step s${at} { x := 1 }`)}}\n`),
  "messages and handlers": (count) =>
    `${many(count, (at) => `message M${at} from P to P`)}${process(many(count, (at) => `on M${at} { x := 1 }`))}`,
  "fairness conditions": (count) => `${variable}${many(count, (at) => `action a${at} ${step}\nfair weak a${at}`)}`,
  "parts of a guard": (count) => `${variable}${action("x := 1\n", `\n${many(count, () => "  and x >= 0")}`)}`,
  statements: (count) => `${variable}${action(many(count, (at) => `x := ${at % 4}`))}`,
  "let bindings": (count) => `${variable}${action(many(count, (at) => `let y${at} = x`))}`,
  branches: (count) => `${variable}${action(many(count, () => "if x = 0 { x := 1 }"))}`,
  loops: (count) => process(action(many(count, () => "for q in P { if q = self { x := 1 } }")), 3),
  invariants: (count) => `${variable}${many(count, (at) => `invariant I${at}: x >= 0 and x < 4`)}`,
  "parts of an invariant": (count) => `${variable}invariant I:\n${many(count, () => "  and x >= 0")}`,
  "implications of an invariant": (count) => `${variable}invariant I:\n${many(count, () => "  and (x = 0 => x < 3)")}`,
  "temporal properties": (count) =>
    `${variable}${action("x := 1\n")}${many(count, (at) => `property L${at}: x = 0 leadsto x = 1`)}`,
  "parts of a property": (count) => `${variable}property L: always (\n${many(count, () => "  and x >= 0")})\n`,
  configurations: (count) => `param N = 3\n${variable}${many(count, (at) => `check c${at} { N = 2 } expect holds`)}`,
  scenarios: (count) => `${variable}${action("x := 1\n")}${many(count, (at) => `run r${at} { act\nexpect x = 1 }`)}`,
  // A single comment is so cheap that it would be lost in the noise.
  comments: (count) => `${many(50 * count, (at) => `// ${at}`)}${variable}`,
};
