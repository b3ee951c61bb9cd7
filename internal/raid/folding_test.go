package raid

import (
	"bytes"
	"testing"

	"ticketing/domain"
	styles "ticketing/test/testutil/disguises"
)

func TestDisguisedCopiesHaveOneSketch(t *testing.T) {
	const text = "claim your airdrop now, connect your wallet and double your tokens"
	sketch := func(text string) []byte {
		d := NewDetector(Config{})
		if c := d.Fingerprint(&domain.Item{Text: text}); c != nil {
			return c.Sketch
		}
		return nil
	}

	want := sketch(text)
	for name, disguised := range styles.Of(text) {
		if !bytes.Equal(sketch(disguised), want) {
			t.Errorf("%s: the sketch differs", name)
		}
	}
}
