/** A use of `explore` that `declarations.test.ts` compiles against the published types. It is never run. */
import { type ExploreError, explore, type Remote } from "lockstep";

class Bank {
  charges: Record<string, number> = {};
  charge(key: string, amount: number): boolean {
    this.charges[key] ??= amount;
    return true;
  }
  async balance(): Promise<number> {
    return 0;
  }
}

const pay = (bank: Remote<Bank>): Promise<boolean> => bank.charge("o1", 5);

export const result = explore({
  stores: { db: new Map<string, number>(), bank: () => new Bank(), untyped: new Map() },
  nodes: {
    shop: async ({ db, bank, untyped, counter }, name) => {
      const stored: number | undefined = await db.get(name);
      const keys: string[] = await db.keys();
      const nothing: undefined = await db.set("k", await bank.balance());
      (await untyped.get("k")).anything();
      await counter.add();
      // @ts-expect-error: the amount is a number
      await bank.charge("o1", "5");
      // @ts-expect-error: nodes cannot read fields
      bank.charges;
      return { paid: await pay(bank), stored, keys, nothing };
    },
    counter: () => ({ count: 0, add() {} }),
    // @ts-expect-error: there is no such store
    typo: ({ bd }) => bd,
  },
  faults: { crash: 1 },
  always: ({ bank, db, shop }) => Object.keys(bank.charges).length <= db.size || shop?.paid === true,
  atEnd: ({ shop, counter }) => {
    // @ts-expect-error: a node may not have returned
    shop.paid;
    // @ts-expect-error: the result has no such field
    shop?.payd;
    return counter?.count === 1;
  },
}).then(
  ({ statistics }) => statistics.states,
  (error: ExploreError) => error.replay?.steps.length,
);

export const shown = explore({
  nodes: { counter: () => ({ count: 0 }), app: ({ counter }) => counter.add() },
  shows: { counter: ({ count }) => ({ isPositive: count > 0 }) },
  always: ({ counter }) => counter?.isPositive !== true,
});

// @ts-expect-error: there is no such fault
export const wrong = explore({ nodes: { app() {} }, faults: { loss: 1 } });

export const loaded = explore({
  stores: { db: { accounts: new Bank() } },
  nodes: { app: ({ db, load }) => load<{ pay: typeof pay }>("./shop.ts").pay(db.accounts) },
  env: { REGION: "eu" },
  now: new Date(),
  strict: true,
  atEnd: ({ app }) => app === true,
});

export const named = explore({ stores: { load: new Bank() }, nodes: { app: ({ load }) => pay(load) } });

export const races = explore({
  stores: { bank: new Bank() },
  nodes: {},
  prepare: ({ bank }) => bank.balance(),
  atEnd: ({ bank, order }) => order?.status !== 500 && bank.charges,
  operations: {
    order: ({ bank, prepared }, name) => bank.charge(name, prepared),
    // @ts-expect-error: there is no such store
    typo: ({ bnak }) => bnak,
  },
  // @ts-expect-error: there is no such operation
  always: ({ odrer }) => odrer,
}).then(({ operations }) => operations?.cases.map(({ race }) => race?.differences[0]?.path));
