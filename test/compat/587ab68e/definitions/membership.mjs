import protocol from "lockstep/protocols/raft-membership";

export default { ...protocol, model: "membership.spec" };
