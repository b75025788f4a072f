// A column is replaced online: write both, backfill, switch reads, drop the old one.
// Servers learn each stage at their own pace, yet always read the latest value.
model ColumnMigration
param Servers = 2
param Rows = 1
param Values = 2
assume Servers >= 1 and Rows >= 1 and Values >= 1
type Row = 1..Rows
type Stage = OldOnly | DualWrite | ReadNew | NewOnly
state stage: Stage = OldOnly
state oldColumn: Map<Row, 0..Values> = { r: 1 for r in Row }
state newColumn: Map<Row, 0..Values> = { r: 0 for r in Row }
state copied: 0..Rows = 0
state buffer: 0..Values = 0
ghost latest: Map<Row, 1..Values> = { r: 1 for r in Row }

process Server as server[1..Servers] {
  shared mode: Stage = OldOnly
  define read(r: Row) = if mode in {OldOnly, DualWrite} then oldColumn[r] else newColumn[r]
  action reload when mode != stage { mode := stage }
  action write(r in Row, v in 1..Values) {
    if mode != NewOnly { oldColumn[r] := v }
    if mode != OldOnly { newColumn[r] := v }
    latest[r] := v
  }
}

define allAt(wanted: Stage) = stage = wanted and (forall s in Server: s.mode = wanted)
action begin when stage = OldOnly { stage := DualWrite }
action fetchRow when allAt(DualWrite) and copied < Rows and buffer = 0 {
  buffer := oldColumn[copied + 1]
}
action copyRow when buffer != 0 {
  if oldColumn[copied + 1] = buffer {
    newColumn[copied + 1] := buffer
    copied += 1
  }
  buffer := 0
}
action switchReads when stage = DualWrite and copied = Rows { stage := ReadNew }
action stopOldWrites when allAt(ReadNew) { stage := NewOnly }
action dropColumn when allAt(NewOnly) { oldColumn := { r: 0 for r in Row } }

invariant ReadsLatest: forall s in Server, r in Row: s.read(r) = latest[r]
