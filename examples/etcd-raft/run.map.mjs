/** The steps of the library that are several actions of the model. `conform` reads this file, and so does the definition. */

/** @type {import("lockstep").Mapping} */
export const mapping = {
  grow: ["MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight"],
  sequences: [
    // A new leader appends an empty entry, which no client has requested.
    ["RequestVoteResponse:", "clientRequest", "appendEntries+"],
    // The library sends to all peers at once, and the model to one at a time.
    ["timeout:", "timeout", "requestVote+"],
    ["clientRequest:", "clientRequest", "appendEntries+"],
    ["heartbeat:", "heartbeat+"],
  ],
};
