package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// heldChatEvent returns an event that the gateway wants held. The scorer of newModelWorld holds it too.
func heldChatEvent() domain.JudgeText {
	c := outsideText("1", true)
	c.Text.Text = "rude"
	c.Chat = &domain.ChatEvent{Hold: "Too many mentions."}
	return c
}

func TestModelDoesNotLiftAChatHold(t *testing.T) {
	w := newModelWorld(t, useLocalModel)
	c := heldChatEvent()

	d := ok(w.judgeOne(c))
	w.answer(d, clean)
	w.wantDecisions(d, 1, domain.Held)

	c.Keep = false
	if v := w.verdictAbout(c); v.Action != domain.ActionHold || v.ModelCheck != nil {
		t.Errorf("a stateless check gets %v, with the model check %+v", v.Action, v.ModelCheck)
	}
}

func TestEndOfQuarantineDoesNotLiftAChatHold(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll)
	w.rules(quarantinedRule())
	d := ok(w.judgeOne(heldChatEvent()))

	w.rules(rule("skipped", hosttest.ApproveAll, ""))
	w.judgeAgain()
	w.decisionsAre(&d, []string{"1 held"})
}
