/** Tests that `compare`, `simulate` and `explore` apply the same rule to code that exceeds the sizes of its model. */

import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { explore, lockstep, simulate } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { filesOfBundle } from "../../../../src/apps/cli/jobs/model-bundle.ts";
import { referToModels } from "../../../../src/apps/cli/jobs/protocol-reference.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { suitedGrow } from "../../../../src/runs/inherited-settings.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { runLine } from "../../apps/cli/option-effects.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-grow-"));
afterAll(() => rmSync(home, { recursive: true }));

let models = 0;
function modelWith(limit: string, size = "Size", more = ""): string {
  const file = path.join(home, `${++models}.spec`);
  const text = `model Desk
param Size = 2
type Seat = 1..Size
process Clerk as clerk {
  volatile n: 0..${size} = 0
  action add ${limit} { n += 1 }
}
terminal when True
${more}`;
  writeFileSync(file, text);
  return file;
}

/** The code counts to `most`. */
const protocolOf = (model: string, most: number, grow?: readonly string[]) => ({
  model,
  grow,
  processes: {
    Clerk: {
      recover: () => ({ n: 0 }),
      step: ({ n }, { type }) => (type === "add" && n < most ? { state: { n: n + 1 } } : undefined),
    },
  },
});

const commands: Record<string, (...given: Parameters<typeof protocolOf>) => Promise<unknown>> = {
  compare: (...given) => lockstep(protocolOf(...given)),
  simulate: (...given) => simulate(protocolOf(...given), { seeds: 2 }),
  explore: (model, most, grow) =>
    explore({
      stores: { db: new Map([["n", 0]]) },
      nodes: {
        async clerk({ db }) {
          for (let n = 1; n <= most; n++) await db.set("n", n);
        },
      },
      as: ({ db }) => ({ clerk: { n: db.get("n") } }),
      ...{ model, grow },
    }),
};

describe.each(Object.entries(commands))("%s", (_, run) => {
  it("lets only a listed parameter grow", async () => {
    const model = modelWith("bound n < Size");
    await run(model, 3, ["Size"]);
    await run(model, 2, []);
    await expect(run(model, 3, [])).rejects.toThrow(/✗.*`0..Size` \(line 5\)\s+is\s+a\s+rule/s);
    await expect(run(model, 3, ["Sise"])).rejects.toThrow("did you mean");
  });

  it("lets a type grow only as far as a larger parameter moves its limit", async () => {
    await expect(run(modelWith("", "min(Size, 2)"), 3, ["Size"])).rejects.toThrow(/✗.*is\s+a\s+rule/s);
    await expect(run(modelWith("", "Size", "assume Size <= 2"), 3, ["Size"])).rejects.toThrow();
    await run(modelWith("", "min(Size, 3)"), 3, ["Size"]);
  });

  it("does not pass code that ignores a guard on the size of a type", async () => {
    const model = modelWith("when n < len(Seat)");
    await run(model, 2);
    await expect(run(model, 3, [])).rejects.toThrow("✗");
    await expect(run(model, 3)).rejects.toThrow(/✗|the\s+run\s+exceeds/);
  });
});

it.each([
  [3, true],
  [4, false],
])("cuts a step to %i only if the largest type has room for it: %s", async (value, isCut) => {
  const model = modelWith("", "min(Size, 3)");
  writeFileSync(model, readFileSync(model, "utf8").replace("n += 1", `n := if n = 0 then 1 else n * ${value}`));
  const step = ({ n }, { type }) => (type === "add" ? { state: { n: n === 0 ? 1 : n * value } } : undefined);
  const result = lockstep({ model, grow: ["Size"], processes: { Clerk: { recover: () => ({ n: 0 }), step } } });
  await (isCut ? expect(result).resolves.toMatchObject({ cut: 1 }) : expect(result).rejects.toThrow("✗"));
});

it("cuts a step that only a much larger parameter allows", async () => {
  expect((await lockstep(protocolOf(modelWith("", "2 + Size div 100"), 3, ["Size"]))).cut).toBe(1);
});

const offered = /`grow:\s+\["Size"\]`.*`grow:\s+\[\]`/s;

it("needs no `grow` for a step that a bound cuts, but does for a run beyond that bound", async () => {
  const bounded = protocolOf(modelWith("bound n < Size"), 3);
  expect((await lockstep(bounded)).cut).toBe(1);
  await expect(simulate(bounded, { seeds: 1 })).rejects.toThrow(offered);
  await expect(lockstep(protocolOf(modelWith("when n < Size bound n < Size"), 3))).rejects.toThrow("✗");
});

it("applies a bundled `grow` only to the bundled model", async () => {
  const bundled = protocolOf("models/raft.spec", 3, ["MaxTerm"]);
  const adapted = { ...bundled, model: modelWith(""), [Symbol.for("lockstep.bundledProtocol")]: bundled };
  await expect(lockstep(adapted)).rejects.toThrow(offered);
  await expect(simulate(adapted, { seeds: 1 })).rejects.toThrow(offered);
  const original = { ...bundled, grow: ["Size", "MaxTerm"] };
  const covered = { ...adapted, grow: original.grow, [Symbol.for("lockstep.bundledProtocol")]: original };
  await expect(lockstep(covered)).rejects.toThrow(offered);
  await expect(lockstep({ ...adapted, grow: ["MaxTerm"] })).rejects.toThrow("no such integer parameter");
});

it.each([["compare"], ["simulate", "--seeds", "2"]])(
  "%s is undecided, and offers both declarations",
  async (...command) => {
    const file = path.join(home, `${command[0]}.mjs`);
    const clerk =
      "{ recover: () => ({ n: 0 }), step: ({ n }, { type }) => type === 'add' && n < 3 ? { state: { n: n + 1 } } : undefined }";
    writeFileSync(file, `export default { model: ${JSON.stringify(modelWith(""))}, processes: { Clerk: ${clerk} } };`);
    const printed = async (...flags: string[]) => {
      const host = Object.assign(createFakeHost(new Map()), disk, { packageFolder: "." });
      expect(await main([...command, file, ...flags], host)).toBe(flags.length > 0 ? 0 : 3);
      return host.written.map(({ text }) => text).join("");
    };
    expect(await printed()).toMatch(offered);
    expect(await printed("--grow", "Size")).not.toContain("exceeds");
  },
);

it("lets a worker recognize the bundled model in the client's package", () => {
  const file = modelWith("");
  const bundled = protocolOf(path.basename(file), 3, ["Size"]);
  const protocol = { ...bundled, [Symbol.for("lockstep.bundledProtocol")]: bundled };
  const grown = [file, path.relative(".", file), modelWith("")].map((model) => {
    const { bundle, packageFolder } = referToModels({ name: "desk", file, model, protocol }, [], {
      ...disk,
      packageFolder: home,
    });
    return suitedGrow(protocol, model, filesOfBundle(bundle, packageFolder));
  });
  expect(grown).toEqual([["Size"], ["Size"], undefined]);
});

function counterWith(actions: string): string {
  const file = path.join(home, `${++models}.spec`);
  writeFileSync(
    file,
    `model Counter\nparam Size = 2\nprocess Clerk as clerk {\nvolatile n: 0..Size = 0\n${actions}\n}\nterminal when True`,
  );
  return file;
}

describe("a run that the model drives", () => {
  const run = (action: string, next: (n: number) => number) => {
    const step = ({ n }, { type }) => (type === "add" && n < 20 ? { state: { n: next(n) } } : undefined);
    const processes = { Clerk: { matching: "inferred", recover: () => ({ n: 0 }), step } };
    return simulate({ model: counterWith(action), grow: ["Size"], processes }, { seeds: 2 });
  };

  it.each([
    "action add { n += 1 }",
    "action add when n < Size { n += 1 }",
    "action add { pick up in Bool where not up or n < Size\nif up { n += 1 } else { n := 0 } }",
  ])("goes as far as the code with %j", async (action) => {
    expect((await run(action, (n) => n + 1)).steps).toBe(40);
    await expect(run(action, (n) => (n === 15 ? 3 : n + 1))).rejects.toThrow("✗");
  });

  it("may depend on the set value, but not on a smaller one", async () => {
    const action = "action add { if n = Size { n := 0 } else { n += 1 } }";
    await run(action, (n) => (n + 1) % 3);
    await expect(run(action, (n) => (n + 1) % 2)).rejects.toThrow("✗");
  });
});

it("explores each key with a size that suits it", async () => {
  const model = counterWith("action add { n += 1 }\naction wrap when n = Size { n := 0 }");
  const run = (counts: Record<string, readonly number[]>) =>
    explore({
      stores: {
        db: new Map([
          ["a", 0],
          ["b", 0],
        ]),
      },
      nodes: {
        async clerk({ db }) {
          for (const [key, values] of Object.entries(counts)) for (const n of values) await db.set(key, n);
        },
      },
      as: ({ db }) => new Map(["a", "b"].map((key) => [key, { clerk: { n: db.get(key) } }])),
      ...{ model, grow: ["Size"] },
    });
  await run({ a: [1, 2, 0], b: [1, 2, 3] });
  await run({ b: [1, 2, 3], a: [1, 2, 0] });
  await expect(run({ b: [1, 2, 3], a: [1, 2, 0, 1, 2, 3] })).rejects.toThrow('key "a"');
});

it("names the limit that cuts a simulated run", async () => {
  const model = JSON.stringify(counterWith("action add(by in 1..Size) { n += by }"));
  const definition = `const step = ({ n }, { type, by }) => (type === "add" ? { state: { n: n + by } } : undefined);
export default { model: ${model}, grow: ["Size"], processes: { Clerk: { recover: () => ({ n: 0 }), step } } };`;
  const file = path.join(home, "amounts.mjs");
  writeFileSync(file, definition);
  expect(JSON.stringify(await runLine(`simulate ${file} --seed 1`, {}))).toContain("steps beyond Size = 12");
});

it("does not let one key's size hide the violation of another", async () => {
  const model = counterWith("action add { n += 1 }\naction jump when n = 0 { n := 3 }");
  // Only the size that "b" needs would allow "a".
  appendFileSync(model, "\ninvariant IsExact: clerk.n = 2 => Size = 4");
  const run = explore({
    stores: { db: new Map() },
    nodes: {
      async clerk({ db }) {
        for (const [key, n] of [
          ["b", 3],
          ["a", 1],
          ["a", 2],
        ])
          await db.set(key, n);
      },
    },
    as: ({ db }) => new Map(["a", "b"].map((key) => [key, { clerk: { n: db.get(key) ?? 0 } }])),
    ...{ model, grow: ["Size"] },
  });
  await expect(run).rejects.toThrow('key "a"');
});
