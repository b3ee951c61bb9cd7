package adapters

import (
	"testing"

	"ticketing/test/testutil/linktest"
)

func TestLinkExamples(t *testing.T) {
	linktest.Check(t, linktest.Matrix, endsWithSite)
}
