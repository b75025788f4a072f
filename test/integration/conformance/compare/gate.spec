model Gate

process Gate as gate {
  volatile isOpen: Bool = False
  action open when not isOpen { isOpen := True }
  action close when isOpen { isOpen := False }
}
