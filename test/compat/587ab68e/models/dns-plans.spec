/// DynamoDB's DNS automation, as AWS described it after the outage of October 2025. A planner creates numbered plans.
/// Independent enactors each pick up the latest plan, check that it is newer than the active one, apply it to Route 53,
/// and then delete much older plans. The model has one endpoint.
///
/// The condition in `on Apply` is this model's own fix for the race that AWS described.
model DnsPlans
  cites "AWS, Amazon DynamoDB Service Disruption in Northern Virginia (US-EAST-1) Region, 2025"

param Plans = 3
param Enactors = 3
/// The number of earlier plans that a clean-up keeps.
param Kept = 1

type Plan = 0..Plans

message Read from Enactor to Route53
message Active { plan: Plan } from Route53 to Enactor
message Apply { plan: Plan } from Enactor to Route53
message Applied from Route53 to Enactor
message CleanUp { plan: Plan } from Enactor to Route53

network fifo capacity 2 each overflow block

/// The planner's newest plan, which every enactor can look up.
state latest: Plan = 0

action createPlan when latest < Plans { latest += 1 }

process Enactor as e[1..Enactors] {
  volatile working: Option<Plan> = None

  action pickUp when working = None {
    working := Some(latest)
    send Read to dns
  }

  /// The check is made once, and may be stale by the time the plan is applied.
  on Active {
    if working.value > msg.plan { reply Apply { plan: working.value } } else { working := None }
  }

  on Applied {
    reply CleanUp { plan: working.value }
    working := None
  }
}

process Route53 as dns {
  durable active: Plan = 0
  durable deleted: Set<Plan> = {}

  on Read { reply Active { plan: active } }

  /// The transaction that replaces the plan also checks that the new one is newer.
  on Apply {
    if msg.plan > active { active := msg.plan }
    reply Applied
  }

  on CleanUp { deleted := deleted ∪ { plan for plan in Plan where plan + Kept < msg.plan } }
}

/// The endpoint has addresses, because its plan exists.
invariant Resolves: dns.active ∉ dns.deleted
reachable CleansUp: dns.deleted ≠ {}

check default { } expect holds
check deep { Plans = 5, Enactors = 4 } expect holds
