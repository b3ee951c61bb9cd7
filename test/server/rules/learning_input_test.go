package rules_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestLearningRefusesBadInput(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()

	s.Do(op, "PATCH", "/api/learning/spam", `{"share":2}`).Want(400, "share must be between")
	s.Do(op, "POST", "/api/learning/spam/answers", `{"answer":"yes"}`).Want(400, "Select 1 to 500")
	s.Do(op, "POST", "/api/learning/spam/answers", `{"answer":"maybe"}`).Want(400, "yes, no or skip")
	s.Get(op, "/api/learning/spam/lesson?hint="+strings.Repeat("a", 301)).Want(400, "at most 300")
	s.Get(op, "/moderation/learning/spam/teach?items=x").Want(400, "not a valid ID")
	s.Do(op, "POST", "/api/learning/unknown/train", "").Want(404)
}

func TestTeachingSaysHowMuchItHasSearched(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	chess := s.In("chess", s.Operator)
	for _, v := range s.StoreTexts("chess", "Hello there.", "Hello again.") {
		must(0, chess.Teach(s.Ctx, "spam", "no", v.Decision))
	}

	s.Get(s.Operator.Token(), "/moderation/learning/spam/teach?space=chess&hint=hello").
		WantText(200, "No similar content is left to ask about.", "Searched the newest 2 items.")
}
