//go:build !(linux || darwin || freebsd || netbsd || openbsd)

package lockstep

import "os"

// moveStdout is not supported on this system.
func moveStdout() *os.File { return nil }
