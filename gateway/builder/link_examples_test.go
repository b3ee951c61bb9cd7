package builder

import (
	"testing"

	"ticketing/test/testutil/linktest"
)

func TestLinkExamples(t *testing.T) {
	linktest.Check(t, linktest.Suggestions, func(text string) bool { return domainsOf(text) != nil })
}
