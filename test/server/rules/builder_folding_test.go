package rules_test

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestNewRulesFindDisguisedWords(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	createRule(s, s.Operator, "Zebras", "zebra")
	for i, verdict := range s.StoreTexts("chess", "I saw a ᴢᴇʙʀᴀ today.", "ʏᴏᴜ ᴀʀᴇ ᴀɴ ɪᴅɪᴏᴛ",
		"Cláím yóur áírdróp nów, cónnéct yóur wállét ánd dóublé yóur tókéns") {
		assert.Equal(t, fmt.Sprint("the action for text ", i), verdict.Action, "hold")
	}

	s.OpenForm(s.Operator, chessList, ruleForm).Submit(chessList, "do", "fold", "fold", "off").
		WantText(http.StatusOK, "disguised letters")
	verdict := s.StoreTexts("chess", "Is that a ᴢᴇʙʀᴀ?")[0]
	assert.Equal(t, "the switch is off", verdict.Action, "allow")
}
