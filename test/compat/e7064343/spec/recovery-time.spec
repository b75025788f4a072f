/// The detection and recovery times of Day 49 (see docs/sources.md): with a heartbeat every second, a failure is detected in under
/// 3 seconds and repaired in under 30. One tick is one heartbeat interval. Ticks are whole numbers, so the bounds include their ends.
theory RecoveryTime
  cites "Day 49: 高级分布式系统语义分析", "故障检测性能"

type Node

/// For each node that has failed and is not suspected yet, the ticks since its failure. For any other node, 0.
state undetectedFor: Map<Node, Int>
/// The ticks since the failure that interrupted the service, or 0 while requests are served.
state outage: Int

/// A failed node is suspected within 3 ticks.
axiom DetectedInTime: ∀ n ∈ Node: undetectedFor[n] ≤ 3

/// The service resumes within 30 ticks of a failure.
axiom ResumesInTime: outage ≤ 30
