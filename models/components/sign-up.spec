use "block-allocator.spec"
use "quorum-register.spec"

/// A system of two components. Servers race to create an account under the same user name. Each gets a new account id,
/// proposes it to the register of that name, and welcomes its user if the register has chosen that id.
///
/// It is checked with the specifications of the components. Each implementation has its own check, at the same sizes.
model SignUp

param Servers = 2
param MaxId = 3

include Ids as Accounts with { Client = Server, MaxId = MaxId }
include Register as Name with { Client = Server, Value = Accounts.Id }

process Server as s[1..Servers] {
  volatile account: Option<Accounts.Id> = None
  durable welcomed: Option<Accounts.Id> = None

  action begin { send Accounts.Allocate to Accounts.allocator }
  on Accounts.Allocated when account = None {
    account := Some(msg.id)
    send Name.Propose { value: msg.id } to Name.proxy
  }
  on Name.Chosen when account = Some(msg.value) { welcomed := account }
}

fault restart { of: Server, total: 1 }
terminal when sent(Name.Chosen)

invariant OneOwner: count(p in Server where p.welcomed != None) <= 1
invariant OwnerIsRegistered: forall p in Server: p.welcomed != None => p.welcomed = Name.chosen
reachable Welcomes: exists p in Server: p.welcomed != None

check default { } expect holds
