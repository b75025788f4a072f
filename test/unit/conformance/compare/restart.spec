/// What is in memory follows from the disk, and who has finished says so again when it is back.
model Restart

message Finished from Node to Monitor

process Node as n {
  durable done: Bool = False
  volatile closed: Bool = done

  action finish when ¬done { done := True; closed := True; send Finished to monitor }
  on restart { if done { send Finished to monitor } }
}
process Monitor as monitor {
  durable heard: Bool = False
  on Finished { heard := True }
}

fault crash { total: 1 }
/// It is back at once.
fault restart { total: 0 }
fault loss { total: 1 }
terminal when True
