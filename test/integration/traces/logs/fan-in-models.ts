/**
 * Protocols in which many nodes send to one, so that a log of only action names and arguments does not identify the
 * sender of a message.
 */

/** Two-phase commit in which managers may resend Ready, as they would over a lossy network. */
export const twoPhase = `model Crowd
param Managers = 3
message Ready from Manager to Coordinator
message Commit from Coordinator to Manager
message Abort from Coordinator to Manager
network unordered capacity 200 overflow block
process Coordinator as coordinator {
  durable prepared: Set<Manager> = {}
  durable decision: Open | Committed | Aborted = Open
  on Ready from r when r ∈ prepared {}
  on Ready from r when r ∉ prepared { prepared := prepared ∪ {r} }
  action commit when decision = Open ∧ (∀ r ∈ Manager: r ∈ prepared) { decision := Committed; broadcast Commit }
  action abort when decision = Open ∧ (∃ r ∈ Manager: r ∉ prepared) { decision := Aborted; broadcast Abort }
}
process Manager as r[1..Managers] {
  durable vote: Working | Prepared | Committed | Aborted = Working
  action prepare when vote = Working { vote := Prepared; send Ready to coordinator }
  action again when vote = Prepared { send Ready to coordinator }
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}
terminal when True
`;

/** A leader counts votes, some of which are refusals. */
export const election = `model Election
param Servers = 3
message Vote { granted: Bool } from Voter to Leader
message Lead from Leader to Voter
network unordered capacity 200 overflow block
process Leader as leader {
  durable votes: Set<Voter> = {}
  durable refusals: 0..99 = 0
  durable leads: Bool = False
  on Vote from v when msg.granted { votes := votes ∪ {v} }
  on Vote from v when ¬msg.granted { refusals += 1 }
  action win when ¬leads ∧ #votes > Servers div 2 { leads := True; broadcast Lead }
  action lose when ¬leads ∧ refusals > Servers div 2 { refusals := 0; votes := {} }
}
process Voter as v[1..Servers] {
  durable rounds: 0..9 = 0
  action grant when rounds < 3 { rounds += 1; send Vote { granted: True } to leader }
  action refuse when rounds < 3 { rounds += 1; send Vote { granted: False } to leader }
  on Lead { rounds := 9 }
}
terminal when True
`;
