use "../gateway.spec"

/// The gateway with no bound on a fair step: it can start backends any number of times.
model GuardedGateway from Gateway

replace param Sessions = 1
replace param MaxId = 1

/// Any message may be lost, so this adds no behaviour.
replace network fifo capacity InFlight overflow drop

process Gateway {
  /// All starts share one id, so the answer to an earlier health check may count. `KeepsInstances` holds even then.
  replace action launch(b in Backend) when status[b] = Stopped ∧ usable < desired {
    status[b] := Starting
    instance[b] := 1
    send Check { instance: 1 } to b
  }

  /// In a check without requests, this stands for failed attempts. It needs no id, so it can occur any number of times.
  action trip(b in eligible) when Capacity = 0 { open(b) }
}

define isSteady(load: Int) =
  len(gateway.requests) = load
  ∧ gateway.wanted = 0
  ∧ ∀ b ∈ Backend: gateway.status[b] ≠ Ejected ∧ gateway.breaker[b] = Closed
/// Under a constant load, backends are not started and stopped forever.
property Settles: ∀ load ∈ 0..Capacity: ◇ □ isSteady(load) → ∃ n ∈ 0..Backends: ◇ □ gateway.scale = n

/// A backend whose breaker has opened is replaced.
check default { MinScale = 1, MaxId = 2, crash.total = 0 } checks KeepsInstances, Bypassed expect holds
/// The load is none, one or two requests.
check steady { Sessions = 2, crash.total = 0 } checks Settles expect holds
/// The operator's number of backends is restored after a crash or an ejection.
check instances { Resizable = True } checks KeepsInstances, Resized expect holds
/// Two breakers are open, and both backends are replaced.
check four { Backends = 4, MinScale = 2, Capacity = 0, crash.total = 0 } checks KeepsInstances expect holds
/// The access policy changes.
check access { Restrictable = True, Backends = 1, MinScale = 1 } checks KeepsInstances expect holds
