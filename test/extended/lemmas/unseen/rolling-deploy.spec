// A deploy takes a few servers out of rotation, drains them and restarts them.
// No request reaches a stopped server, and enough servers are always running.
model RollingDeploy
param Servers = 2
param MaxUnavailable = 1
param Connections = 1
assume MaxUnavailable >= 1 and Servers > MaxUnavailable and Connections >= 1
message Request from Balancer to Server
message Response from Server to Balancer
message Upgrade from Balancer to Server
message Healthy from Server to Balancer
network unordered capacity Connections each

process Balancer as balancer {
  durable status: Map<Server, Status> = { s: Outdated for s in Server }
  durable active: Map<Server, 0..Connections> = { s: 0 for s in Server }
  durable unavailable: 0..MaxUnavailable = 0
  action route(s in Server) when status[s] in {Outdated, Updated} and active[s] < Connections {
    active[s] += 1
    send Request to s
  }
  on Response from s { active[s] -= 1 }
  action drain(s in Server) when status[s] = Outdated and unavailable < MaxUnavailable {
    status[s] := Draining
    unavailable += 1
  }
  action upgrade(s in Server) when status[s] = Draining and active[s] = 0 {
    status[s] := Upgrading
    send Upgrade to s
  }
  on Healthy from s { status[s] := Updated; unavailable -= 1 }
}
type Status = Outdated | Draining | Upgrading | Updated

process Server as server[1..Servers] {
  durable running: Bool = True
  on Request { reply Response }
  on Upgrade { running := False }
  action boot when not running { running := True; send Healthy to balancer }
}

invariant NoDroppedRequest: forall s in Server: inFlight(Request to s) => s.running
invariant EnoughRunning: count(s in Server where s.running) >= Servers - MaxUnavailable
