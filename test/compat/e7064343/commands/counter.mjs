// Systems for `explore`. Two clients lose an increment unless the store adds atomically.
const db = {
  n: 0,
  get() { return this.n; },
  set(n) { this.n = n; },
  add() { this.n++; },
};
const pause = () => new Promise((resolve) => setTimeout(resolve, 10 + Math.floor(Math.random() * 2)));
const system = (client) => ({ stores: { db }, nodes: { a: client, b: client }, atEnd: ({ db }) => db.n >= 2 });

export const racy = { ...system(async ({ db }) => db.set((await db.get().finally(pause)) + 1)), faults: { crash: 1 } };
export const atomic = system(({ db }) => db.add());
export const offline = system(() => fetch("https://shop.example"));
