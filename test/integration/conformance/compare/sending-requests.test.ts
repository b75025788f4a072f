/** Tests the rule for requests with actions that send messages. */
import { expect, it } from "vitest";
import { lockstep, type Protocol } from "../../../../src/index.ts";

type Handler = (value: number, input: { x: number; from: string }) => object | undefined;

const primary = (handlers: Record<string, Handler>): Protocol => ({
  model: "test/integration/conformance/compare/sending-requests.spec",
  accept: ["never-exercised add", "never-exercised sync"],
  processes: {
    Primary: {
      recover: (disk) => ({ value: 0, ...disk }),
      step: ({ value }, input) => handlers[input.type]?.(value, input),
    },
  },
});
const keep = (value: number) => ({ state: { value }, store: { value } });
const send = { type: "Copy", to: ["b1", "b2"] };

it("accepts a broadcast after a write of the same value", async () => {
  await expect(lockstep(primary({ write: (_, { x }) => ({ ...keep(x), send }) }))).resolves.toBeDefined();
});

it("accepts a broadcast unless the input names one peer", async () => {
  const write: Handler = (_, { x }) => ({ ...keep(x), later: { type: "sync", after: 5 } });
  await lockstep(primary({ write, sync: (_, input) => ("peer" in input ? undefined : { send }) }));
  await expect(lockstep(primary({ sync: () => ({ send }) }))).rejects.toThrow("the model does not allow");
});

it("rejects a timer that repeats its request", async () => {
  const add: Handler = (value, input) =>
    value < 2
      ? {
          ...keep(value + 1),
          send,
          ...(!("isLate" in input) && { later: { type: "add", x: 1, isLate: true, after: 5 } }),
        }
      : undefined;
  const write: Handler = (_, { x }) => keep(x);
  await expect(lockstep(primary({ add, write }))).rejects.toThrow("counts as a client's request");
});
