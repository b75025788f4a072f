export const Server = {
  recover: (disk) => ({ phase: "Free", holder: 0, epoch: 0, ...disk }),
  step(state, { type, client, token }) {
    const { phase, holder, epoch } = state;
    switch (type) {
      case "acquire":
        if (phase !== "Free") return;
        return {
          state: { phase: "Held", holder: client, epoch: epoch + 1 },
          store: { epoch: epoch + 1 },
          later: { type: "term", after: 2000 },
        };
      case "renew":
        if (phase !== "Held" || client !== holder || token !== epoch) return;
        return { later: { type: "term", after: 2000 } };
      case "release":
        if (phase !== "Held" || client !== holder || token !== epoch) return;
        return { state: { ...state, phase: "Free", holder: 0 }, later: { type: "term", after: null } };
      case "term":
        return { state: { ...state, phase: "Grace" }, later: { type: "grace", after: 1000 } };
      case "grace":
        return { state: { ...state, phase: "Free", holder: 0 } };
    }
  },
};
