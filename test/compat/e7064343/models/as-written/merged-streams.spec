/// A merge of the streams of several nodes as written in Systems Analysis, "Async streams" (see docs/sources.md). It
/// yields whichever item is ready, so the result is in no order. A node's stream is opened once, so a broken connection
/// ends it for good. `buffer_size` is stored (line 492) but never read, so nothing limits the items that wait.
///
/// Line numbers refer to that article. It does not show `create_node_stream`, which is taken to be one connection over
/// which the node sends its items in order. `match_pattern` (line 520) only calls methods that are not shown either;
/// ../stream.spec selects sources by its patterns.
model MergedStreamsAsWritten
  cites "分布式系统深度分析", "DistributedStream::collect_from_all"

/// False: the code as written. True: the fixed version, which yields the smallest of the streams' next items, reopens a
/// broken stream at its position, and asks for no more items than its buffer holds.
param Fixed = False
param Items = 2
param BufferSize = 1  // new, line 492

/// An item is a timestamp. Each node has the items 1..Items.
type Item = 1..Items
type Position = 0..Items

/// Asks for the items after `after`, up to `upTo`. `after` changes the position only in a new stream.
message Request { stream: 0..1, after: Position, upTo: Position } from Collector to Node
message Next { stream: 0..1, item: Item } from Node to Collector
network fifo capacity Items + 2 each

// Fix 1 of 4: ask for no more items than the buffer holds.
define limit(taken: Position) = if Fixed then min(taken + BufferSize, Items) else Items

process Collector as collector {
  durable isOpen: Bool = False
  /// The number of each node's current stream.
  durable streams: Map<Node, 0..1> = { node: 0 for node in Node }
  /// The last item received from each node, and the last one yielded. Those in between are buffered.
  durable received: Map<Node, Position> = { node: 0 for node in Node }
  durable yielded: Map<Node, Position> = { node: 0 for node in Node }

  // collect_from_all, lines 498 to 501
  action open when ¬isOpen {
    isOpen := True
    for node in Node { request(node) }  // create_node_stream, line 499
  }
  on Next from node { if msg.stream = streams[node] { received[node] := msg.item } }
  // Fix 2 of 4: the stream's next item must be the smallest.
  define isNext(node: Node) = Fixed → ∀ other ∈ Node: yielded[other] ≥ yielded[node]
  // select_all, line 503: any stream that is ready
  action yield(node in Node) when received[node] > yielded[node] ∧ isNext(node) {
    yielded[node] += 1
    // Fix 3 of 4: the buffer has room again.
    if Fixed { request(node) }
  }
  // select_all, line 503, drops a stream that has ended.
  on disconnect from node {
    if ¬isOpen { return }
    streams[node] := 1
    // Fix 4 of 4: open a new stream at the last item received.
    if Fixed { request(node) }
  }

  procedure request(node: Node) {
    send Request { stream: streams[node], after: received[node], upTo: limit(yielded[node]) } to node
  }
}

// model only: the other end of create_node_stream, line 499
process Node as n[1..2] {
  durable stream: Option<0..1> = None
  durable position: Position = 0
  durable upTo: Position = 0

  on Request {
    if stream ≠ Some(msg.stream) { stream := Some(msg.stream); position := msg.after }
    upTo := msg.upTo
  }
  action produce when position < upTo {
    position += 1
    send Next { stream: stream.value, item: position } to collector
  }
}

fault disconnect { total: 1 }
fair weak model

/// No item is yielded before a smaller one of another node.
invariant InOrder: ∀ a, b ∈ Node: collector.yielded[a] ≤ collector.yielded[b] + 1
invariant WithinBuffer: ∀ node ∈ Node: collector.received[node] - collector.yielded[node] ≤ BufferSize
/// Every item of every node is yielded.
property Complete: ◇ ∀ node ∈ Node: collector.yielded[node] = Items
terminal when True

check default { } checks Complete expect violates Complete
check unordered { disconnect.total = 0 } checks InOrder expect violates InOrder
check unbounded { disconnect.total = 0 } checks WithinBuffer expect violates WithinBuffer
check reliable { disconnect.total = 0 } checks Complete expect holds
check twin { Fixed = True } expect holds
