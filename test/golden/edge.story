# Where a constraint ends the search, a beginning can be enough: no loop shows it, since whoever is fair would go on. Such a
# counterexample is saved and told again like any other. What was looked at just outside shows what is possible, too.

-- edge.spec --
model Edge
message Ask from Client to Server
network unordered capacity 2 overflow block
process Client as client { durable asked: 0..9 = 0 action ask when asked < 9 { asked += 1; send Ask to server } }
process Server as server { durable served: 0..9 = 0 on Ask { served += 1 } }
constraint client.asked < 2
fair weak Client, deliver Ask
property InTime: server.served = client.asked until server.served = 2
possible Twice: ◇ client.asked = 2
possible Thrice: ◇ client.asked = 3
terminal when True
check default { } expect violates InTime
--

$ check edge.spec --trace-out edge.itf.json
| ✗ property InTime violated    1 step, shortest    edge.spec:8
|   #  process  action  what changed  messages
|   1  client   ask     asked: 0 → 1  client ─Ask→ server
|   end    client     asked = 1
|          server     served = 0
|          in flight  client ─Ask→ server
|   wanted server.served = client.asked until server.served = 2
|   why    after step 1: server.served ≠ client.asked   (line 8)
|          server.served = 0 · client.asked = 1
|          after step 1: server.served ≠ 2   (line 8)
|          server.served = 0
|          the formula is false whatever follows
|   again  check --replay edge.itf.json
|
| ✗ Edge fails for network ≤ 2 (within bounds: 2 steps cut)
|   3 states · 5 transitions · depth 3 · 0.0 s
|   trace saved in edge.itf.json
exit 13

$ check --replay edge.itf.json
| ✗ property InTime violated    1 step    edge.spec:8
|   #  process  action  what changed  messages
|   1  client   ask     asked: 0 → 1  client ─Ask→ server
|   end    client     asked = 1
|          server     served = 0
|          in flight  client ─Ask→ server
|   wanted server.served = client.asked until server.served = 2
|   why    after step 1: server.served ≠ client.asked   (line 8)
|          server.served = 0 · client.asked = 1
|          after step 1: server.served ≠ 2   (line 8)
|          server.served = 0
|          the formula is false whatever follows
|
| ✓ edge.itf.json is still a behaviour of Edge, and still ends badly
exit 0

$ check edge.spec --only Twice
| ✓ possible Twice is so in this behaviour    2 steps, shortest    edge.spec:9
|   #  process  action  what changed  messages
|   1  client   ask     asked: 0 → 1  client ─Ask→ server
|   2  client   ask     asked: 1 → 2  client ─Ask→ server
|   end    client     asked = 2
|          server     served = 0
|          in flight  client ─Ask→ server × 2
|   wanted ◇ client.asked = 2
|   why    the formula is true whatever follows
|   again  check edge.spec --only Twice
|
| ✓ Edge holds for network ≤ 2 (within bounds: 2 steps cut)
|   3 states · 5 transitions · depth 3 · 0.0 s · P(missed) < 1e-9
|   looked at only: Twice (not at deadlock)
exit 0

$ check edge.spec --only Thrice
| ? Edge is inconclusive: everything within the bounds was explored, and what they
|   cut could decide it; nothing bad found so far for network ≤ 2 (within bounds:
|   2 steps cut)
|   3 states · 5 transitions · depth 3 · 0.0 s · P(missed) < 1e-9
|   looked at only: Thrice (not at deadlock)
|   open: Thrice
exit 3
