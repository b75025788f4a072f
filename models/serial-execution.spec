/// The abstract specification of transactions: they run one at a time, each in a single step. A concurrent protocol is
/// serializable if it is indistinguishable from this model, which is what `refines SerialExecution` checks.
model SerialExecution
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 隔离性"
  cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§3.1"

param Transactions = 2
param Objects = 2

type Object = symmetric x[1..Objects]
type Content = Present | Absent
/// The stored state of an object, with the number of times it has been written.
type Version = { content: Content, number: 0..Transactions }
type Copies = Map<Object, Option<Version>>
type Writes = Map<Object, Option<Content>>

state database: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }

process Transaction as t[1..Transactions] {
  durable done_: Bool = False
  /// The versions that the transaction read, and the values that it wrote.
  durable copies: Copies = { o: None for o in Object }
  durable writes: Writes = { o: None for o in Object }

  /// A transaction reads and writes any objects. It deletes an object only if it knows that another remains present.
  action execute when ¬done_ {
    pick reads in subsets(Object), changes in Writes
    require (∃ o ∈ Object: changes[o] = Some(Absent))
        → ∃ o ∈ Object: changes[o] = Some(Present) ∨ (changes[o] = None ∧ o ∈ reads ∧ database[o].content = Present)
    copies := { o: if o ∈ reads then Some(database[o]) else None for o in Object }
    writes := changes
    for o in Object where changes[o] ≠ None {
      database[o] := { content: changes[o].value, number: database[o].number + 1 }
    }
    done_ := True
  }
}

/// Each transaction preserves this constraint on its own, so any serial execution preserves it too.
invariant OneIsThere: ∃ o ∈ Object: database[o].content = Present

reachable OneReadsWhatAnotherWrote: ∃ t ∈ Transaction, o ∈ Object: t.copies[o] ≠ None ∧ t.copies[o].value.number > 0
reachable OneIsDeleted: ∃ t ∈ Transaction, o ∈ Object: t.writes[o] = Some(Absent) ∧ database[o].content = Absent
terminal when ∀ t ∈ Transaction: t.done_

check default { } expect holds
