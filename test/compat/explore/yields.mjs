// The system of the saved failures `yields.*.json`. It fails if `a` writes first, although it yields before it sleeps.
const after = (schedule, ...delay) => new Promise((resolve) => schedule(resolve, ...delay));

export default {
  stores: { db: new Set() },
  nodes: {
    async a({ db }) {
      await after(setImmediate);
      await after(setTimeout, 0);
      await after(setTimeout, 10);
      await db.add("a");
    },
    b: ({ db }) => after(setTimeout, 10).then(() => db.add("b")),
  },
  faults: { late: 1 },
  always: ({ db }) => db.has("b") || !db.has("a"),
};
