model M
process Node as node {
  durable timer lease: 0..1
  durable renewals: 0..1 = 0
  action acquire when lease = None ∧ renewals = 0 { start lease }
  urgent action renew when expired(lease) { renewals += 1; stop lease }
}
invariant Renews: expired(node.lease) → enabled(node.renew)
terminal when True
