package accounts_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

func TestDeletedTopicsMakeRoomForFollows(t *testing.T) {
	shortrun.Skip(t, "it follows 1,000 topics")
	t.Parallel()
	s := testserver.Start(t, testserver.WithoutAPICheck())

	topics := []domain.ID{s.Post(s.Owner(), "", "A topic that its author deletes.").ID}
	for len(topics) <= domain.MaxFollows {
		rows := make([]client.Row, 100)
		for i := range rows {
			key := fmt.Sprint(len(topics) + i)
			rows[i] = client.Row{Type: "post", Key: key, Title: "Question " + key, Status: "approved"}
		}
		for _, imported := range must(s.Operator.Import(s.Ctx, rows)) {
			topics = append(topics, imported.ID)
		}
	}

	for _, topic := range topics[:domain.MaxFollows] {
		must(s.Operator.Follow(s.Ctx, topic))
	}
	next := topics[domain.MaxFollows]
	if _, err := s.Operator.Follow(s.Ctx, next); err == nil || !strings.Contains(err.Error(), "at most 1000") {
		t.Fatalf("past the limit: %v", err)
	}

	must(s.Operator.DeletePost(s.Ctx, topics[0], "*"))
	must(s.Operator.Follow(s.Ctx, next))
}
