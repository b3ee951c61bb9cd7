package host

import (
	"bytes"
	"testing"
)

// Empty lines cost no fuel and do not count as log output, so only this limit bounds the time that they take.
func TestStreamOutputIsLimitedPerCall(t *testing.T) {
	var c call
	for range 4 {
		c.writeStream(1, bytes.Repeat([]byte{'\n'}, 64<<10))
	}
	c.writeStream(1, []byte("too late"))
	if len(c.partialLine) > 0 {
		t.Fatalf("the host read %q after 256 KiB of output", c.partialLine)
	}

	c.begin(nil, nil)
	c.writeStream(1, []byte("next call"))
	if string(c.partialLine) != "next call" {
		t.Errorf("the next call's output is %q", c.partialLine)
	}
}
