package raid

import (
	"testing"

	"ticketing/test/testutil/linktest"
)

func TestLinkExamples(t *testing.T) {
	linktest.Check(t, linktest.Raids, func(text string) bool {
		_, l, _ := cutLink(text)
		return l.host != "" && !l.email
	})
}
