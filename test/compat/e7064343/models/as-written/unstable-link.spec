/// Sending over an unstable connection as written in Architecture Theory §4.1 and its Go version (see docs/sources.md).
/// The comment in that branch says that the attempt may fail, but it returns success, and the system announces that the
/// message was sent. The other two states of a connection are reported correctly.
///
/// Line numbers refer to that article. Its code never changes the state of a connection, so the environment does. The
/// transmission itself is only a comment there.
model UnstableLink
  cites "分布式架构理论", "DistributedSystem::send_message, route_message"

/// False: the code as written. True: the fixed version, which reports success only after an acknowledgement.
param AwaitsAck = False
param MayBeUnstable = True

type Status = Connected | Disconnected | Unstable

state status: Status = Connected  // establish_connections, line 416
state arrived: Bool = False  // model only
state result: Option<Bool> = None

action change(next in Status) when next ≠ Unstable ∨ MayBeUnstable { status := next }  // model only

action sendMessage when result = None {
  match status {
    Connected {
      arrived := True  // route_message, line 436
      result := Some(True)  // route_message, line 450; routeMessage, line 974
    }
    Disconnected { result := Some(False) }  // route_message, line 440; routeMessage, line 976
    Unstable {
      pick arrives in Bool  // route_message, line 443
      pick isAcknowledged in Bool where isAcknowledged → arrives  // model only
      arrived := arrives  // model only
      // route_message, line 450; routeMessage, line 979. Fix: report a failure unless the peer has acknowledged.
      result := Some(¬AwaitsAck ∨ isAcknowledged)
    }
  }
}

invariant SuccessMeansArrived: result = Some(True) → arrived
reachable Succeeds: result = Some(True)

check default { } expect violates SuccessMeansArrived
check stable { MayBeUnstable = False } expect holds
check twin { AwaitsAck = True } expect holds
