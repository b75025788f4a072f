use "../optimistic-transactions.spec"

/// Optimistic transactions (`optimistic-transactions.spec`) without validation. This allows a lost update, phenomenon
/// P4 of Berenson et al. (SIGMOD 1995, §4.1): two transactions read the same version of an object and both write it, so
/// the second overwrites an update that it never saw.
model LostUpdate from OptimisticTransactions
  cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "P4, lost update"

process Transaction {
  /// The bug: every transaction passes validation.
  replace action validate when phase = Validating { phase := Writing }
}

/// Rules out r1[x] r2[x] w2[x] w1[x], in which a transaction overwrites a newer version than the one it read.
invariant NoLostUpdate cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "P4": ∀ t ∈ committed, o ∈ Object:
  t.wrote[o] > 0 ∧ t.copies[o] ≠ None → t.wrote[o] = t.copies[o].value.number + 1

check default { Objects = 1 } expect violates NoLostUpdate
/// The lost update also violates serializability.
check isolation { Objects = 1 } expect violates Isolation
