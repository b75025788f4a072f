use "counter.spec"

/// What was counted is gone after a crash.
model Forgetful from Counter
process Node {                              // without `as`: the base's process, opened again
  replace volatile value: 0..Most = 0       // where `durable value` stood
  action forget when value > 0 { value := 0 }
}
remove BothKnow because "who forgets need not know"
check default { } expect violates NotAhead
