const Server = {
  recover: (disk) => ({ holder: disk.holder }),
  step(state, input) {
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type !== "Request") return undefined;
    if (false) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, store: won, send: { type: "Grant", to: input.from } };
  },
};
export default { model: "../lock.spec", processes: { Server } };
