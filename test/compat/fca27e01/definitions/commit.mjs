// Wraps a bundled process, and inherits the configuration, the searches, the contract and the goal.
import commit from "lockstep/protocols/two-phase-commit";

const { Coordinator } = commit.processes;
const step = (state, input, me) => (input.type === "ping" ? undefined : Coordinator.step(state, input, me));
export default { ...commit, model: "commit.spec", processes: { ...commit.processes, Coordinator: { ...Coordinator, step } } };
