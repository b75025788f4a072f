/// Strong consistency as defined in Architecture Theory §3.2 (see docs/sources.md): every replica returns the same
/// result. Only replicas that are serving reads count, so a replica that refuses to respond does not violate it.
theory StrongConsistency
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"

type Replica
type Answer

/// The value that a read would currently return at each replica.
state read: Map<Replica, Answer>
/// The replicas that currently serve reads.
state serving: Set<Replica>

axiom SameEverywhere: ∀ r, q ∈ serving: read[r] = read[q]

/// Eventual consistency. Architecture Theory §3.2 defines it as lim t→∞ Read(nᵢ, x) = Read(nⱼ, x). The axiom is the
/// temporal form of that limit, following Vogels (CACM 2009): once writes stop, all reads eventually agree.
theory EventualConsistency
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"

type Replica
type Answer

/// The value that a read would currently return at each replica.
state read: Map<Replica, Answer>
/// Whether clients are still writing.
state writing: Bool

/// Once writes stop, all replicas eventually return the same result and continue to agree.
axiom Convergence: ◇ □ ¬writing → ◇ □ ∀ r, q ∈ Replica: read[r] = read[q]

/// BASE, the counterpart of ACID (Pritchett, ACM Queue 2008): basically available, soft state, eventually consistent. Eventual
/// consistency is the theory above. Soft state (state may change without a request) is a permission, so it needs no axiom.
theory Base
  cites "Day 49: 高级分布式系统语义分析", "核心目标"
  cites "分布式架构理论", "§5.1"

type Request

/// The requests that clients have made.
state asked: Set<Request>
/// The requests that have received a response of any kind.
state answered: Set<Request>

axiom OnlyWhatWasAsked: answered ⊆ asked

/// Basically available: every request eventually receives a response.
axiom BasicallyAvailable: ∀ r ∈ Request: r ∈ asked ⇝ r ∈ answered
