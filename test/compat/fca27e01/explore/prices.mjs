// A race may remove the cached price.
export default {
  stores: { kv: new Map([["price", 1]]) },
  operations: { drop: async ({ kv }) => void (await kv.delete("price")), fill: async ({ kv }) => void (await kv.set("price", 1)) },
  caches: ["kv.price"],
};
