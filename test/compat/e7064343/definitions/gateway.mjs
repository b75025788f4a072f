import protocol from "lockstep/protocols/gateway";

export default { ...protocol, model: "gateway.spec" };
