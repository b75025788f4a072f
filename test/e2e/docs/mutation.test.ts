/** Mutates the models that new users copy. None has a weak property, and each surviving edit is known to be harmless. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { disk } from "../../../src/host/host.ts";
import type { MutationResult } from "../../../src/output/report/mutation/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { readPage } from "./page.ts";
import { createSession } from "./session.ts";

const orderSurvivors = [
  // No order is then cancelled, so the check fails with `empty-implication`.
  "cancel without `status := Cancelled`",
];

const lockSurvivors = [
  // The server ignores a `Check` from a client that does not hold the lock.
  "Client.timeOut without `phase = Waiting`",
  // The client recovers as from a lost reply.
  "Server.on Request without `reply Grant`",
];

const harmless: Readonly<Record<string, readonly string[]>> = {
  // The action then changes nothing, and the short model claims no progress.
  "order.spec of README.md": ["cancel without `status := Cancelled`", "pay without `status := Paid`"],
  "order.spec of examples/shop/payments/README.md": orderSurvivors,
  "lock.spec of docs/code/compare.md": lockSurvivors,
  "lock.spec of docs/tutorials/model.md": [
    // `current` matters only while there is a holder, and each grant sets it. The reset only saves states.
    "Server.on Release without `current := 0`",
    // A client uses each number once, and the network duplicates nothing, so the two are never equal.
    "Server.on Request with `>=` in `msg.number > current`",
  ],
};

/** With these edits, a client sends without end, and fills the network before a property objects. */
const floods = [
  "Client.ask without `phase = Idle`",
  "Client.release without `phase = Holding`",
  "Client.ask without `phase := Waiting`",
];

/** The models on a page that are meant to hold, with their names. */
const modelsOn = (page: string) =>
  readPage(readFileSync(page, "utf8")).blocks.flatMap((block) =>
    block.kind === "spec" && !block.extendsOutput && (block.expect ?? "holds") === "holds"
      ? [[`${block.file ?? `line ${block.line}`} of ${page}`, block.text] as const]
      : [],
  );

/** The last version of each model. */
const shownModels: ReadonlyMap<string, string> = new Map([
  ...["README.md", "docs/tutorials/model.md", "docs/code/compare.md", "examples/shop/payments/README.md"].flatMap(
    modelsOn,
  ),
  // The later models of this page each show one technique of proof.
  ...modelsOn("docs/models/prove.md").slice(0, 1),
]);

async function expectSurvivors(model: string, survivors: readonly string[]): Promise<void> {
  const session = createSession();
  session.files.set("model.spec", model);
  const { code, text, output } = await session.run(["model.spec", "--mutate", "--json", "-w", "1"]);
  expect(code, text).toBe(0);
  const { mutations } = JSON.parse(output) as { readonly mutations: readonly MutationResult[] };
  expect(mutations).toMatchObject([{ weakProperties: [], undecidedProperties: [] }]);
  const { edits } = mutations[0]!;
  expect(edits.length).toBeGreaterThan(survivors.length);
  const others = edits.filter(({ message, limit }) => !(limit === "capacity" && floods.includes(message)));
  const unnoticed = others.flatMap(({ message, verdict }) => (verdict === "noticed" ? [] : `${verdict}: ${message}`));
  expect(unnoticed.sort()).toEqual(survivors.map((message) => `survived: ${message}`).sort());
}

it("lists survivors only for models that are shown", () => {
  expect(Object.keys(harmless).filter((name) => !shownModels.has(name))).toEqual([]);
});

it.each([...shownModels])("%s", { tags: "slow" }, (name, model) => expectSurvivors(model, harmless[name] ?? []));

it.each(["new first", "new protocol first", "new system first"])("`%s`", { tags: "slow" }, async (command) => {
  const host = { ...createFakeHost(new Map()), read: disk.read, packageFolder: "." };
  expect(await main(command.split(" "), host)).toBe(0);
  const [, model] = [...host.files].find(([path]) => path.endsWith(".spec"))!;
  await expectSurvivors(model, command.includes("protocol") ? lockSurvivors : []);
});
