use "sign-up.spec"

/// The same system with the implementations. Their states multiply, so it has fewer ids, and no faults inside the
/// components. It therefore passes even with the bug of `BlockAllocator`, which needs a duplicated message.
model FlatSignUp from SignUp

param IgnoresOldBlocks = True

replace include BlockAllocator as Accounts with { Client = Server, MaxId = MaxId, IgnoresOldBlocks = IgnoresOldBlocks }
replace include QuorumRegister as Name with { Client = Server, Value = Accounts.Id }
remove OwnerIsRegistered because "only the specification has the variable `chosen`"

// The votes can split, so that no id is chosen.
terminal when True

check default { MaxId = 2 } expect holds
check bugMissed { MaxId = 2, IgnoresOldBlocks = False } expect holds
