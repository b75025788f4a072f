use "../from-tla/ewd840.spec"

/// A proof that EWD840 announces termination once all nodes are passive, on a ring of any size.
///
/// It needs no lemma and no rank. Passive nodes send nothing, so they stay passive and none turns black. The colours of
/// the nodes therefore stop changing. From then on the token leaves only white nodes, so the next probe returns white
/// and is the last. Within a probe, the token only moves towards n0, and fairness keeps it moving.
model EWD840Progress from EWD840
  cites "Dijkstra, Feijen & van Gasteren, EWD 840"

proof default { } proves Liveness

check default { } expect holds
