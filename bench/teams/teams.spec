/// Teams with a limited number of seats, and credits. Only a team without credits can close.
model Membership
param Teams = 1
param Users = 3
param Seats = 2
param MaxCredits = 3
type Team = 1..Teams
type User = 1..Users

state members: Map<Team, Set<User>> = { team: {1} for team in Team }
state credits: Map<Team, 0..MaxCredits> = { team: 0 for team in Team }
state closed: Set<Team> = {}
ghost done: Bool = False

action join(team in Team, user in User) when user notin members[team] and len(members[team]) < Seats {
  insert user into members[team]
  done := True
}

action leave(team in Team, user in User) when user in members[team] and len(members[team]) > 1 {
  remove user from members[team]
  done := True
}

action earn(team in Team) when team notin closed bound credits[team] < MaxCredits { credits[team] += 1 }
action spend(team in Team) when credits[team] > 0 { credits[team] -= 1; done := True }
action close(team in Team) when credits[team] = 0 { insert team into closed }
action reopen(team in Team) { remove team from closed }
