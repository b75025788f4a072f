const keep = (state, changes) => ({ state: { ...state, ...changes }, store: changes });

export const Shop = {
  recover: (disk) => ({
    status: { 1: "New", 2: "New" },
    items: { 1: 0, 2: 0 },
    stock: 3,
    charged: [],
    refunds: 0,
    ...disk,
  }),
  step(state, { type, id, count }) {
    const { items, stock, charged, refunds } = state;
    const status = state.status[id];
    const move = (next, changes) => keep(state, { status: { ...state.status, [id]: next }, ...changes });
    switch (type) {
      case "place":
        if (status !== "New" || count > stock) return;
        return move("Placed", { items: { ...items, [id]: count }, stock: stock - count });
      case "pay":
        if (status !== "Placed") return;
        return move("Paid", { charged: charged.concat(id).sort() });
      case "ship":
        if (status !== "Paid") return;
        return { ...move("Shipped"), send: { type: "Dispatch", to: "warehouse", id, items: items[id] } };
      case "cancel":
        if (status !== "Placed" && status !== "Paid") return;
        return move("Cancelled", { stock: stock + items[id] });
      case "refund":
        if (status !== "Cancelled" || !charged.includes(id)) return;
        return keep(state, { charged: charged.filter((other) => other !== id), refunds: refunds + 1 });
    }
  },
};
