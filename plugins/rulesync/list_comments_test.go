package rulesync

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestPullKeepsCommentsAfterEntries(t *testing.T) {
	pulled := namedList{Kind: domain.ListWords, Entries: []string{"casino", "jackpot"}}
	old := "# From the queue\njackpot  # seen in May\npoker  # rare\n"

	assert.Equal(t, "the file", pulled.textKeepingComments(old), "casino\n# From the queue\njackpot  # seen in May\n")
}
