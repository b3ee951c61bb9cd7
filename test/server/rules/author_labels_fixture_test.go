package rules_test

import (
	"time"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

// onLabel is a rule that is named after the author label on which it acts.
func onLabel(label, action string) string {
	return `{"name":"if ` + label + `","action":"` + action + `",` +
		`"when":{"field":"author.labels","op":"includes","value":["` + label + `"]}}`
}

// judgeByKim sends a text by the external author kim to the space chess. It is stored unless id is empty.
func judgeByKim(s *testserver.Site, id, text string) client.Verdict {
	s.T.Helper()
	item := client.JudgedText{ID: id, Keep: id != "", Text: text, Author: client.Writer{ID: "kim"}}
	if id == "" {
		item.ID = "check"
	}
	return must(s.Operator.Judge(s.Ctx, "chess", item))
}

// skipDays advances the clock, and signs the operator in again.
func skipDays(s *testserver.Site, days int) {
	s.Advance(time.Duration(days) * 24 * time.Hour)
	s.RenewSessions()
}
