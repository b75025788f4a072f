model TooLate
param Looks = False
process Node as node {
  volatile timer lease: 0..1
  durable wroteLate: Bool = False
  action take when lease = None { start lease }
  urgent action giveUp when expired(lease) { stop lease }
  action write when lease ≠ None ∧ (Looks → running(lease)) { wroteLate := expired(lease) }
}
invariant InTime: ¬node.wroteLate
check default { } expect violates InTime
check looks { Looks = True } expect holds
