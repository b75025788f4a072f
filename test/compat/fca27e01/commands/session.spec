model Session
param MaxOpened = 2
process Server as server {
  volatile isOpen: Bool = False
  durable opened: 0..MaxOpened = 0
  action open when ¬isOpen bound opened < MaxOpened { isOpen := True; opened += 1 }
}
fault restart { total: 2 }
terminal when True
check default { } expect holds
check once { restart.total = 0 } expect holds
