/** State in global variables is found however the code reaches the global object. */
// @module-tag node
import { createServer } from "node:http";
import { expect, it, onTestFinished } from "vitest";
import { counterexampleOf, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

const symbol = Symbol.for("signedIn");

/** Two processes do not share a global variable, so `b` cannot know the user. */
function twoServers(server: unknown) {
  onTestFinished(removeGlobals);
  removeGlobals();
  return {
    nodes: { a: server, b: server, client: ({ a, b }) => a.login("u1").then(() => b.has("u1")) },
    atEnd: ({ client }) => client,
  };
}

function removeGlobals() {
  for (const key of ["signedIn", symbol]) Reflect.deleteProperty(globalThis, key);
}

function loading(users: string, prelude = "") {
  const file = project({
    "a.cjs": `${prelude}\nexports.login = (user) => void (${users}).add(user)\nexports.has = (user) => (${users}).has(user)`,
  });
  return twoServers(({ load }) => load(file));
}

it.each([
  ["shared.signedIn ??= new Set()", "const shared = global"],
  ["globalThis.signedIn ??= new Set()", ""],
  ['Function("return this")()[Symbol.for("signedIn")] ??= new Set()', ""],
  ["signedIn", 'if (typeof signedIn === "undefined") signedIn = new Set()'],
])("each node has its own `%s`", async (users, prelude) => {
  await counterexampleOf(loading(users, prelude));
  expect([globalThis.signedIn, globalThis[symbol]]).toEqual([undefined, undefined]);
});

it.each([
  ["globalThis.signedIn ??= new Set()", new Set(), "violated"],
  ['globalThis["signed".concat("In")] ??= new Set()', null, "violated"],
  ['globalThis["signed".concat("In")] ??= new Set()', new Set(), "inconclusive"],
])("`%s` does not pass if the test has set the variable to %s", async (users, value, verdict) => {
  const options = loading(users);
  globalThis.signedIn = value;
  expect((await outcomeOf(options)).verdict).toBe(verdict);
  expect(globalThis.signedIn).toBe(value);
});

it("refuses a condition that reads a node's global variable", async () => {
  const options = {
    ...loading("globalThis.signedIn ??= new Set()"),
    atEnd: ({ client }) => client || !globalThis.signedIn,
  };
  expect((await outcomeOf(options)).message).toContain("`atEnd` and a node share the variable `signedIn`");
});

const holder = globalThis;
const context = { holder };

it.each([
  ["its name", () => (globalThis.signedIn ??= new Set())],
  ["an alias", () => (holder.signedIn ??= new Set())],
  ["a field", () => (context.holder.signedIn ??= new Set())],
  ["a symbol", () => (holder[symbol] ??= new Set())],
  ["generated code", () => (Function("return this")().signedIn ??= new Set())],
])("a global that the test's nodes reach through %s is shared state, also in a second search", async (_, users) => {
  const options = twoServers(() => ({ login: (user) => void users().add(user), has: (user) => users().has(user) }));
  for (const outcome of [await outcomeOf(options), await outcomeOf(options)])
    expect(outcome).toMatchObject({ cause: "sharedState", reason: expect.stringContaining("signedIn") });
});

it("a global that the nodes only count in does not change the verdict", async () => {
  const options = twoServers(() => ({ login: () => void holder.signedIn++, has: () => true }));
  holder.signedIn = 0;
  expect((await outcomeOf(options)).verdict).toBe("holds");
});

it("the variables of Node's own modules are not the user's state", async () => {
  const { verdict, warnings } = await outcomeOf({
    nodes: {
      app: () => createServer((_, response) => response.end()).listen(3000),
      ann: async () => (await fetch("http://app/")).status,
    },
    atEnd: ({ ann }) => ann === 200,
  });
  expect([verdict, warnings]).toEqual(["holds", []]);
});
