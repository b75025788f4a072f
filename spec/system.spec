/// Architecture Theory §1.1 (see docs/sources.md) defines a distributed system as D = (N, C, S, P, F): nodes, communication
/// links, services, protocols and failure modes. Systems Analysis writes it as {Node₁ … Nodeₙ} × Network × Protocol. Here N
/// and C are types and P is the model itself. `Channels` constrains the traffic on the links, and `Services` relates S to F.
theory Channels
  cites "分布式架构理论", "§1.1"
  cites "分布式系统深度分析", "分布式系统定义"

/// C: a one-way link from one node to another.
type Link

/// The links that exist in the system's topology.
state links: Set<Link>
/// The links on which a message has been sent.
state sentOver: Set<Link>
/// The links on which a message has been received.
state receivedOver: Set<Link>

/// The protocol uses only links in the topology.
axiom OverTheLinks: sentOver ⊆ links

/// The network creates no messages: a message arrives on a link only if one was sent on it.
axiom NothingFromNowhere: receivedOver ⊆ sentOver

/// A send cannot be undone.
step axiom SendingIsFinal: old(sentOver) ⊆ sentOver

theory Services
  cites "分布式架构理论", "§1.1"
  cites "分布式系统深度分析", "分布式系统定义"

/// N: the nodes.
type Node

/// S: the nodes that currently accept external requests.
state serving: Set<Node>
/// F: the nodes that have failed and not recovered.
state failed: Set<Node>

/// A failed node does not serve requests.
axiom ServedByTheLiving: serving ∩ failed = {}

/// A node recovers before it resumes serving: the two are separate steps.
step axiom BackBeforeServing: serving ∩ old(failed) = {}
