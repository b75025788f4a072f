use "./readindex.spec"
model ReadIndexProof from ReadIndex
type Entries = Seq<Term, MaxLog>
ghost leaderOf: Map<Term, Option<Server>> = { t: None for t in Term }
ghost lenOf: Map<Term, Index> = { t: 0 for t in Term }
ghost commitTerm: Term = 0
ghost mustTerm: Map<ReadId, Term> = { r: 0 for r in ReadId }
ghost had: Set<(ReadId, Server)> = {}
process Server {
  ghost votedIn: Map<Term, Option<Server>> = { t: None for t in Term }
  ghost took: Set<Term> = {}
  after campaign { votedIn[term] := votedFor }
  after on RequestVote { votedIn[term] := votedFor }
  after on Vote {
    if role = Leader and old(role) = Candidate {
      leaderOf[term] := Some(self)
      lenOf[term] := len(log)
      insert term into took
    }
  }
  after on Append { if msg.term = term { insert term into took } }
  after on Appended { if committed != old(committed) { commitTerm := term } }
  after read {
    mustTerm[issued] := commitTerm
    had := had union { (issued, q) for q in Server where commitTerm in q.took }
  }
}
define chosen(t: Term) = isQuorum({ q for q in Server where t in q.took })
define blocked(t: Term) = isQuorum({ q for q in Server where q.term > t and t notin q.took })
define ok(f: Server, r: ReadId, t: Term) = (r, f) in had => mustTerm[r] <= t

lemma VotedIn: forall s in Server, t in Term:
  (t = s.term => s.votedIn[t] = s.votedFor) and (t > s.term => s.votedIn[t] = None)
lemma VoteSent using VotedIn:
  forall v, c in Server, t in Term: inFlight(Vote { term: t } from v to c) => v.votedIn[t] = Some(c)
lemma Votes using VotedIn, VoteSent: forall v, c in Server: v in c.votes => v.votedIn[c.term] = Some(c)
lemma Elected using VotedIn, VoteSent, Votes:
  forall c in Server, t in Term: leaderOf[t] = Some(c) => isQuorum({ v for v in Server where v.votedIn[t] = Some(c) })
lemma Once: forall c in Server, t in Term: leaderOf[t] = Some(c) => t <= c.term and (t = c.term => c.role != Candidate)
step lemma Stable using Elected, Once, Votes, VoteSent:
  forall t in Term: old(leaderOf)[t] != None => leaderOf[t] = old(leaderOf)[t] and lenOf[t] = old(lenOf)[t]
lemma Leads using Stable: forall s in Server: s.role = Leader => leaderOf[s.term] = Some(s) and s.term in s.took
lemma Started: forall s in Server: s.role != Follower => s.term > 0
lemma Lengths using Started: lenOf[0] = 0 and forall t in Term: lenOf[t] > 0 => leaderOf[t] != None
lemma Logs using Stable, Lengths, Appends, Fresh, Started:
  forall s in Server:
    s.lastTerm <= s.term and len(s.log) = lenOf[s.lastTerm] and forall i in 1..len(s.log)-1: s.log[i] < s.lastTerm
lemma Fresh using Logs: forall s in Server: s.role = Candidate => s.lastTerm < s.term
lemma Appends using Stable, Lengths, Logs, Fresh:
  forall t in Term, l in Entries:
    inFlight(Append { term: t, log: l })
      => len(l) > 0 and len(l) = lenOf[t] and l[len(l)] = t and forall i in 1..len(l)-1: l[i] < t
lemma Took using Logs, Appends: forall s in Server: forall t in s.took: t <= s.lastTerm
lemma Asked: forall c in Server, u, l in Term:
  inFlight(RequestVote { term: u, lastTerm: l } from c)
    => u <= c.term and (u = c.term and c.role = Candidate => l = c.lastTerm)
lemma VotedPast using Asked, VotedIn: forall v, c in Server, u in Term: v.votedIn[u] = Some(c) => u <= c.term
lemma UpToDate using Asked, Took, VotedIn, VotedPast:
  forall v, c in Server:
    c.role = Candidate and v.votedIn[c.term] = Some(c) => forall t in v.took: t < c.term => t <= c.lastTerm
lemma Complete using Stable, Lengths, Logs, Fresh, UpToDate, Votes, VoteSent, VotedIn:
  forall t, u in Term: 0 < t and t < u and lenOf[u] > 0 => blocked(t) or (0 < lenOf[t] and lenOf[t] <= lenOf[u])
lemma Acked: forall f in Server, t in Term: inFlight(Appended { term: t } from f) => t in f.took
lemma Matched using Acked: forall s, f in Server: s.matched[f] > 0 => s.term in f.took
lemma LeaderLog using Leads, Took, Logs, Started:
  forall s in Server: s.role = Leader => s.lastTerm = s.term and len(s.log) = lenOf[s.term] and len(s.log) > 0
lemma Committed using Stable, Lengths, Acked, Matched, Leads, LeaderLog:
  committed > 0 => committed = lenOf[commitTerm] and chosen(commitTerm)
lemma Had using Took, Logs: forall (r, q) in had: r <= issued and mustTerm[r] in q.took
lemma MustSee using Stable, Lengths, Committed:
  forall r in ReadId:
    mustSee[r] > 0 => mustSee[r] = lenOf[mustTerm[r]] and isQuorum({ q for q in Server where (r, q) in had })
lemma Waiting: forall s in Server: forall r in s.waiting: r <= issued
lemma Requests using Waiting: forall r in ReadId: inFlight(ReadRequest { read: r }) => r <= issued
lemma Queue using Requests, Stable, Lengths, LeaderLog, Logs:
  forall s in Server: forall i in 1..len(s.queue):
    s.queue[i].read <= issued
    and s.queue[i].token <= s.rounds
    and s.queue[i].index >= lenOf[s.term]
    and lenOf[s.term] > 0
lemma Sorted using Queue:
  forall s in Server: forall i, j in 1..len(s.queue): i < j => s.queue[i].token < s.queue[j].token
lemma Rounds: forall s in Server, t in Term, k in Token:
  inFlight(Heartbeat { term: t, token: k } from s) or inFlight(HeartbeatAck { term: t, token: k } to s)
    => t <= s.term and (t = s.term => k <= s.rounds)
lemma AckSent using Rounds, Queue, Had, Took, Logs:
  forall s, f in Server, k in Token:
    inFlight(HeartbeatAck { term: s.term, token: k } from f to s)
      => forall i in 1..len(s.queue): s.queue[i].token <= k => ok(f, s.queue[i].read, s.term)
lemma Acks using AckSent, Queue, Sorted, Had, Took, Logs:
  forall s in Server: forall i, j in 1..len(s.queue):
    i <= j => forall f in s.queue[j].acks: ok(f, s.queue[i].read, s.term)
lemma Safe using Had, MustSee, Complete, Lengths:
  forall r in ReadId, u in Term: mustTerm[r] <= u and lenOf[u] > 0 => mustSee[r] <= lenOf[u]
lemma Replies using Safe, Acks, AckSent, Queue, Sorted, MustSee:
  forall r in ReadId, i in Index: inFlight(ReadReply { read: r, index: i }) => r <= issued and mustSee[r] <= i
proof default { }
  proves OneLeader using Leads
  proves NoStaleRead using Replies
