/// What is in memory follows from the disk.
model Recovery

process Node as n {
  durable done: Bool = False
  volatile closed: Bool = done

  action finish when ¬done { done := True; closed := True }
}

fault crash { total: 1 }
terminal when True
