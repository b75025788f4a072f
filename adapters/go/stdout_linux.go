//go:build linux

package lockstep

import (
	"os"
	"syscall"
)

// moveStdout points file descriptor 1 at standard error, and returns its former target, or nil if that fails.
func moveStdout() *os.File {
	moved, err := syscall.Dup(1)
	if err != nil || syscall.Dup3(2, 1, 0) != nil {
		return nil
	}
	syscall.CloseOnExec(moved)
	return os.NewFile(uintptr(moved), "answers")
}
