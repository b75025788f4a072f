/// A distributed system D = (N, C, S, P, F): nodes, communication links, services, protocols and failure modes. The second
/// document says it as {Node₁ … Nodeₙ} × Network × Protocol. N and C are types here, P is the model that satisfies the
/// theory, and S and F are what the two theories of this file speak about: what passes over the links, and who serves.
theory Channels
  cites "分布式架构理论", "§1.1"
  cites "分布式系统深度分析", "分布式系统定义"

/// C: the links of the network. Each carries messages one way, from one node of the system to another.
type Link

/// The links that are there: D's topology.
state links: Set<Link>
/// The links into which some node has put a message.
state sentOver: Set<Link>
/// The links out of which some node has taken a message.
state receivedOver: Set<Link>

/// The protocol uses the links of the system and no others.
axiom OverTheLinks: sentOver ⊆ links

/// The network invents nothing: what arrives over a link was put into it.
axiom NothingFromNowhere: receivedOver ⊆ sentOver

/// What was sent can't be unsent.
step axiom SendingIsFinal: old(sentOver) ⊆ sentOver

theory Services
  cites "分布式架构理论", "§1.1"
  cites "分布式系统深度分析", "分布式系统定义"

/// N: the nodes.
type Node

/// S: the nodes that offer the system's service now: that take requests from outside.
state serving: Set<Node>
/// F: the nodes that have failed and have not come back.
state failed: Set<Node>

/// Only a node that works can serve.
axiom ServedByTheLiving: serving ∩ failed = {}

/// A node that has failed serves again only after it has come back: coming back and serving are two steps.
step axiom BackBeforeServing: serving ∩ old(failed) = {}
