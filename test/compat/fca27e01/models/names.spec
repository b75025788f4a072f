/// The words that this release gave a meaning are still names.
model Names
param any = 2
state lemma: 0..any = 0
state proof: Bool = False
state before: 0..any = 0
define copies(n: 0..any) = n + 1
action after when lemma < any { before := lemma; lemma := copies(lemma) }
action proves(using in Bool) { proof := using }
invariant Ordered: before ≤ lemma
check default { } expect holds
