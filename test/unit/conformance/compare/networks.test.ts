/** Tests different kinds of network: queues in which messages wait, and networks that drop messages when full. */
import { expect, it } from "vitest";
import { lockstep, type Process, type Processes } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { failureOf } from "./failure.ts";

/** Accepts a task only when idle, and discards the others. */
const worker: Process = {
  recover: (disk) => ({ task: null, finished: 0, ...disk }),
  step({ task, finished }, { type, number }) {
    const keep = (state: object) => ({ state, store: state });
    if (type === "Task" && task === null) return keep({ task: number, finished });
    return type === "finish" && task !== null ? keep({ task: null, finished: task }) : undefined;
  },
};

it("finds a message that the code discards while the model keeps it queued", async () => {
  const report = await failureOf("queue.spec", { Worker: worker });
  expect(report).toContain("task = None is false");
  expect(report).toContain("on Task must handle the message here");
});

it("accepts the same code if messages may be lost", async () => {
  expect((await lockstep("queue.spec", { Worker: worker }, { set: { "loss.total": 2 } })).never).toEqual([]);
});

const bell: Process = {
  recover: (disk) => ({ rung: 0, present: [], ...disk }),
  step({ rung, present }, { type, from }, { nodes }) {
    const keep = (state: object) => ({ state, store: state });
    if (type === "ring" && rung < 2)
      return { ...keep({ rung: rung + 1, present }), send: { type: "Call", to: nodes.Guest } };
    return type === "Here" ? keep({ rung, present: [...new Set([...present, from])].sort() }) : undefined;
  },
};
const guest: Process = {
  recover: ({ awake = false }) => ({ awake }),
  step: (_state, { type, from }) =>
    type === "Call" ? { state: { awake: true }, store: { awake: true }, send: { type: "Here", to: from } } : undefined,
};

it("explores every way for a full network to drop a message, next to a second network", async () => {
  const { states } = await check(new URL("bell.spec", import.meta.url));
  const together: readonly Processes[] = [{ Bell: bell }, { Bell: bell, Guest: guest }];
  for (const processes of together)
    expect(await lockstep("bell.spec", processes)).toMatchObject({ pairs: states, cut: 0, never: [] });
});

it("keeps an older message when the code crashes before sending a duplicate, which the model drops", async () => {
  const Wall: Process = {
    recover: ({ asked = false }) => ({ asked }),
    step: (_state, { type, from }) =>
      type === "Ask"
        ? { state: { asked: true }, store: { asked: true }, send: { type: "Answer", to: from } }
        : undefined,
  };
  const { states } = await check(new URL("echo.spec", import.meta.url));
  expect((await lockstep("echo.spec", { Wall })).pairs).toBe(states);
});

it("lets the code omit a message only if the network's set already contains it", async () => {
  const greeting = (only: number) =>
    lockstep("greeter.spec", {
      Host: {
        recover: ({ greetings = 0 }) => ({ greetings }),
        step({ greetings }, { type }) {
          if (type !== "greet" || greetings === 2) return undefined;
          const state = { greetings: greetings + 1 };
          return { state, store: state, send: state.greetings === only ? { type: "Hello", to: "guest" } : [] };
        },
      },
    });
  expect((await greeting(1)).pairs).toBe(3);
  await expect(greeting(2)).rejects.toThrow("Hello");
});
