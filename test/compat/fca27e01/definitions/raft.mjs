// The bundled code and one of its searches, with a variant of its model.
import raft from "lockstep/protocols/raft";

export default { ...raft, model: "raft.spec", config: "small", searches: { small: raft.searches.small } };
