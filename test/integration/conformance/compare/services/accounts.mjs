const keep = (state, changes) => ({ state: { ...state, ...changes }, store: changes });

export const Bank = {
  recover: (disk) => ({ active: [], balance: { 1: 0, 2: 0 }, ...disk }),
  step(state, { type, id, payee, amount }) {
    const { active, balance } = state;
    const book = (changes) => keep(state, { balance: { ...balance, ...changes } });
    switch (type) {
      case "open":
        if (active.includes(id)) return;
        return keep(state, { active: active.concat(id).sort() });
      case "close":
        if (!active.includes(id) || balance[id] > 0) return;
        return keep(state, { active: active.filter((other) => other !== id) });
      case "deposit":
        if (!active.includes(id)) return;
        return book({ [id]: balance[id] + amount });
      case "withdraw":
        if (!active.includes(id) || amount > balance[id]) return;
        return book({ [id]: balance[id] - amount });
      case "transfer":
        if (!active.includes(id) || !active.includes(payee)) return;
        if (id === payee || amount > balance[id]) return;
        return book({ [id]: balance[id] - amount, [payee]: balance[payee] + amount });
    }
  },
};
