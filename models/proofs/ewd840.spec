use "../from-tla/ewd840.spec"

/// A proof that EWD840 announces termination only if all nodes are passive, on a ring of any size.
///
/// It needs no lemma, because the model has Dijkstra's invariant, `Inv`: all nodes that the token has passed are
/// passive, or a node that it has yet to leave is black, or the token is black. A message can wake a passed node only if
/// it comes from one that the token has yet to leave, which turns black and later blackens the token. When a white token
/// returns to a white n0, only the first case remains.
model EWD840Proof from EWD840
  cites "Dijkstra, Feijen & van Gasteren, EWD 840"

proof default { }
  proves TerminationDetection using Inv
  proves Inv, noModelError

check default { } expect holds
