// Reserves standard output for answers.

package lockstep

import "os"

// takeStdout returns the original standard output, and sends what others write there to standard error.
func takeStdout() *os.File {
	original := os.Stdout
	// Redirecting the file descriptor also covers loggers that already hold os.Stdout, and C code.
	if moved := moveStdout(); moved != nil {
		return moved
	}
	os.Stdout = os.Stderr
	return original
}
