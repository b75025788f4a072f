import protocol from "lockstep/protocols/recovery";

export default { ...protocol, model: "recovery.spec" };
