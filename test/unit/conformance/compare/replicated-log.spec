/// A leader appends commands to its log, and tells followers in this order.
model ReplicatedLog

param Followers = 1
param MaxLog = 2

type Command = symmetric v[1..2]
message Append { command: Command } from Leader to Follower
message Done from Follower to Leader
network fifo capacity 2 each overflow bound

process Leader as leader {
  durable log: Seq<Command, MaxLog> = []
  volatile waiting: Bool = False

  action write(command in Command) when not waiting bound len(log) < MaxLog {
    append command to log
    waiting := True
    broadcast Append { command }
  }
  on Done { waiting := False }
}

process Follower as f[1..Followers] {
  durable log: Seq<Command, MaxLog> = []
  /// Nobody outside sees it, and the code has nothing like it.
  ghost received: 0..MaxLog = 0

  on Append {
    append msg.command to log
    received += 1
    reply Done
  }
}

fault crash { of: Leader, total: 1 }
fault loss { total: 1 }
terminal when True
