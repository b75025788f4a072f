/// Strong consistency as the documents have it: whoever is asked gives the same answer. It holds of what is served, so a replica
/// that refuses to answer is no counterexample.
theory StrongConsistency
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"

type Replica
type Answer

/// What a read of each replica would return now.
state read: Map<Replica, Answer>
/// The replicas that answer reads now.
state serving: Set<Replica>

axiom SameEverywhere: ∀ r, q ∈ serving: read[r] = read[q]

/// Eventual consistency: lim t→∞ Read(nᵢ, x) = Read(nⱼ, x). A limit is nothing that a state could have: once writes stop, the
/// reads agree from some moment on. Vogels (CACM 2009) words it so.
theory EventualConsistency
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"

type Replica
type Answer

/// What a read of each replica would return now.
state read: Map<Replica, Answer>
/// Whether clients still write.
state writing: Bool

/// Once nobody writes any more, all replicas give the same answer, and stay with it.
axiom Convergence: ◇ □ ¬writing → ◇ □ ∀ r, q ∈ Replica: read[r] = read[q]

/// BASE, the counterpart of ACID (Pritchett, ACM Queue 2008): basically available, soft state, eventually consistent. The last is
/// the theory above; that state is soft (it changes without a request) is no demand, it is a warning.
theory Base
  cites "Day 49: 高级分布式系统语义分析", "核心目标"
  cites "分布式架构理论", "§5.1"

type Request

/// The requests that clients have made.
state asked: Set<Request>
/// Those that have been answered, whatever the answer.
state answered: Set<Request>

axiom OnlyWhatWasAsked: answered ⊆ asked

/// Basically available: whoever asks is answered at last.
axiom BasicallyAvailable: ∀ r ∈ Request: r ∈ asked ⇝ r ∈ answered
