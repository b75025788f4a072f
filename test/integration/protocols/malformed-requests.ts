/** Derives malformed requests for any protocol, from those of its workload and its lock-step inputs. */
import type { Protocol } from "lockstep";
import type { System } from "../../../src/conformance/cluster/node/system.ts";
import { ruleNamesOf } from "../../../src/conformance/protocol/definition/rules.ts";
import type { ObjectOperation, Outgoing, TypedData } from "../../../src/conformance/protocol/runtime/index.ts";
import { MemoryCluster } from "./memory-cluster.ts";

/** Ordinary operations on each object. A protocol without an object runs its workload. */
export const operationsOn = ({ object }: Protocol): readonly (ObjectOperation | undefined)[] =>
  ({
    kv: [
      { kind: "put", key: "x", value: 4711 },
      { kind: "get", key: "x" },
    ],
    register: [{ kind: "write", value: 4711 }, { kind: "read" }],
    counter: [{ kind: "add", value: 1 }, { kind: "read" }],
  })[object as string] ?? [undefined];

const oddValues: readonly unknown[] = [
  ...[undefined, null, true, "", "nobody", "__proto__", "constructor", [], [null], {}],
  ...[0, -1, 1.5, 2 ** 32, Number.MAX_SAFE_INTEGER, 1e308],
  JSON.parse('{"__proto__":{"kind":"put"},"constructor":1,"toString":1,"valueOf":1}'),
];

export const unstorable: readonly unknown[] = [
  Infinity,
  JSON.parse(`${"[".repeat(120)}${"]".repeat(120)}`),
  { "@@__IMMUTABLE_MAP__@@": true, _root: { nodes: 1 } },
];

/** Copies of a value in which one part is replaced, removed or added, each with the path of that part. */
function* variantsOf(value: unknown, odd: readonly unknown[]): Generator<readonly [string, unknown]> {
  if (typeof value !== "object" || value === null) return;
  const isList = Array.isArray(value);
  for (const [name, item] of Object.entries(value).slice(0, isList ? 3 : undefined)) {
    const { [name]: _, ...others } = value;
    for (const [path, other] of [...odd.map((one, at) => [at, one]), ...variantsOf(item, odd)]) {
      const object = other === undefined ? others : { ...value, [name]: other };
      yield [`${name}.${path}`, isList ? Object.values(object) : object];
    }
  }
  if (!isList) for (const name of ["__proto__", "client", "chosen"]) yield [name, { [name]: 1, ...value }];
}

/** The well-formed requests that the workload and the lock-step inputs give each node. */
function samplesOf(protocol: Protocol, system: System): readonly Outgoing[] {
  const cluster = new MemoryCluster(protocol, system);
  for (const operation of operationsOn(protocol)) cluster.perform(operation);
  if (protocol.object === "kv") cluster.perform({ kind: "cas", key: "x", expected: 1, value: 2 });
  const inputs = system.nodes.flatMap(({ me, code }) =>
    (code.inputs?.({ ...me, parameters: { ...me.parameters, MaxSequence: 1 } }) ?? []).map((message) => ({
      to: me.name,
      message,
    })),
  );
  // Closing a stream is meant to end its service.
  return [...cluster.sent, ...inputs].filter(({ message }) => message.type !== "close");
}

/** Returns the requests in groups: one request, for each node of a process type. `more` are further odd values. */
export function malformedRequests(protocol: Protocol, system: System, more: readonly unknown[] = []) {
  const found = new Map<string, readonly Outgoing[]>();
  const add = (to: string, path: string, request: TypedData) => {
    const { me, kinds } = system.nodeCalled(to)!;
    const key = `${kinds[0]} ${request.type} ${path}`;
    if (found.has(key)) return;
    const from = `odd${found.size}`;
    const message = { ...renamed(request, (text) => (text === anyName ? from : text)), from };
    found.set(
      key,
      me.nodes[kinds[0]].map((to: string) => ({ to, message })),
    );
  };
  for (const { to, message } of samplesOf(protocol, system)) {
    const { type, from: _, ...fields } = message;
    // Under a name that was used before, a request would be taken for a retry.
    const unnamed = renamed(fields, (text, field) => (/^(client|session|producer|id)$/.test(field) ? anyName : text));
    for (const [path, variant] of variantsOf(unnamed, [...oddValues, to, ...more])) add(to, path, { ...variant, type });
  }
  // The names of messages and timers. The inputs that the shell offers are not malformed.
  for (const { me, code } of system.nodes)
    for (const type of ["unknown", "__proto__", "constructor", "", ...ruleNamesOf(code.step)])
      if (system.outside.correspondents(type).receivers.length === 0) add(me.name, "", { type });
  return [...found.values()];
}

const anyName = "any name";

function renamed<Value>(value: Value, rename: (text: string, field: string) => string, field = ""): Value {
  if (typeof value === "string") return rename(value, field);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, renamed(item, rename, name)]));
}
