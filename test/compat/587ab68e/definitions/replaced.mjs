import protocol from "lockstep/protocols/raft";

export default { ...protocol, model: "replaced.spec" };
