package sample

import "testing"

func TestSample(t *testing.T) {
	var c counter[string]
	c.add("", 1, 2, 11)
	if got := double(total(&c)); got != 6 {
		t.Errorf("got %d", got)
	}
}
