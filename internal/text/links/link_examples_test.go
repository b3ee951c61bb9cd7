package links

import (
	"testing"

	"ticketing/test/testutil/linktest"
)

func TestLinkExamples(t *testing.T) {
	linktest.Check(t, linktest.Definition, func(text string) bool { return len(Find(text)) > 0 })
}
