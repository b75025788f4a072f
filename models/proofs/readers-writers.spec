use "../from-tla/readers-writers.spec"

/// A proof that a writer has the lock alone, for any number of actors.
///
/// The lock admits no actor while there is a writer, and a writer only if there is no reader. That is inductive as
/// it stands, whatever the queue holds.
model ReadersWritersProof from ReadersWriters

/// `noModelError` is not claimed: that the queue never overflows needs a count of its distinct entries.
proof default { } proves Safety

check default { Actors = 2 } expect holds
