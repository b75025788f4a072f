/// Connection-level flow control of HTTP/2. Data that is thrown away must be credited too.
model Window

param Streams = 2
param Size = 2
param Frames = 2
param CreditBuffered = True  // first fix: data in the buffer of a stream that is reset
param CreditLate = True  // second fix: data that arrives for a closed stream

type Stream = symmetric st[1..Streams]
message Data { stream: Stream } from Sender to Receiver
message Reset { stream: Stream } from Receiver to Sender
message Credit { amount: 1..Size } from Receiver to Sender
network fifo capacity Size + Streams each

process Sender as sender {
  durable window: 0..Size = Size
  durable left: Map<Stream, 0..Frames> = { s: Frames for s in Stream }
  action write(s in Stream) when left[s] > 0 and window > 0 {
    window -= 1
    left[s] -= 1
    send Data { stream: s } to receiver
  }
  on Reset { left[msg.stream] := 0 }
  on Credit { window += msg.amount }
}

process Receiver as receiver {
  durable buffered: Map<Stream, 0..Size> = { s: 0 for s in Stream }
  durable closed: Set<Stream> = {}
  on Data {
    if msg.stream notin closed { buffered[msg.stream] += 1 }
    else if CreditLate { reply Credit { amount: 1 } }
  }
  action consume(s in Stream) when buffered[s] > 0 {
    buffered[s] -= 1
    send Credit { amount: 1 } to sender
  }
  action cancel(s in Stream) when s notin closed {
    insert s into closed
    send Reset { stream: s } to sender
    if CreditBuffered and buffered[s] > 0 { send Credit { amount: buffered[s] } to sender }
    buffered[s] := 0
  }
}

fair weak Sender.write, Receiver.consume, deliver
invariant NoOverrun: sum(receiver.buffered[s] for s in Stream) + sender.window <= Size
property AllSent: eventually forall s in Stream: sender.left[s] = 0
terminal when forall s in Stream: sender.left[s] = 0

check default { } expect holds
check buffered { CreditBuffered = False } expect violates AllSent
check late { CreditLate = False } expect violates AllSent
