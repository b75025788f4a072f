/// The auto-scaler as written in Rust Analysis, "Fault tolerance" (see docs/sources.md). It removes a node whenever the
/// utilization is below one threshold, even if the remaining nodes are then above the other. Under a constant load it can
/// therefore add and remove a node forever, unless the lower threshold is at most half of the upper one. The cooldown only
/// slows this down. It does not lose a scale-up: that is merely delayed.
///
/// Line numbers refer to that article, which leaves the thresholds open. Every decision is carried out at once, and the
/// load is spread evenly.
model ScalingDecisionAsWritten
  cites "Rust分布式系统深度分析 2025版", "AutoScaler::check_scaling"

/// The thresholds and the load are in percent of one node.
param Up = 70
param Down = 40
param MaxNodes = 3
/// False: the code as written. True: the fixed version, which keeps a node if the others could not take its load.
param LooksAhead = False

state load: 0..200 in { 5 * n for n in 0..40 }  // model only

process Scaler as scaler {
  durable nodes: 1..MaxNodes in 1..MaxNodes  // lines 951 and 952
  durable timer cooldown: 0..2  // lines 956 and 957

  define needsMore = load > Up * nodes ∧ nodes < MaxNodes  // check_scaling, line 987
  // check_scaling, line 990. Fix: also require that one node fewer is enough.
  define needsFewer = load < Down * nodes ∧ nodes > 1 ∧ (¬LooksAhead ∨ load ≤ Up * (nodes - 1))

  // check_scaling, lines 981 to 985
  action checkScaling when ¬running(cooldown) {
    if needsMore {
      start cooldown  // line 988
      nodes += 1  // line 989
    } else if needsFewer {
      start cooldown  // line 991
      nodes -= 1  // line 992
    }
  }
}
fair weak Scaler, tick
terminal when True

property Settles cites "Rust分布式系统深度分析 2025版", "自动扩缩容": ∃ n ∈ 1..MaxNodes: ◇ □ scaler.nodes = n
property ScalesUp cites "Rust分布式系统深度分析 2025版", "自动扩缩容": scaler.needsMore ⇝ ¬scaler.needsMore

check default { } expect violates Settles
check onlyDelayed { } checks ScalesUp expect holds
check wideBand { Down = 35 } expect holds
check twin { LooksAhead = True } expect holds
