import protocol from "lockstep/protocols/raft-compaction";

export default { ...protocol, model: "compaction.spec" };
