package wire

import (
	"strconv"

	"ticketing/domain"
)

// newestFormat is the newest cluster format that this program knows.
var newestFormat = func() int {
	if n, err := strconv.Atoi(linkedFormat); err == nil {
		return n
	}
	return domain.Format8
}()

// linkedFormat is set by the linker for the programs before and after this one, with which tests upgrade a cluster.
// Nothing else sets it. As a constant it would have them compile everything again.
var linkedFormat string
