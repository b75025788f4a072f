use "../node_modules/lockstep/models/stream.spec"

/// Sends a message that later gained a field.
model Mine from Stream
process Source { action repeat when offset = 0 ∧ length > 0 ∧ maySend ∧ hasCredit { hasCredit := False; send Record { attempt, offset, window: 0 } to operator } }
check default { Sources = 1, Restarts = 0, Events = 2 } expect violates ExactlyOnce
