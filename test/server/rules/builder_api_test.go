package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestModeratorsEditConditions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	action := actionChecker(s)
	sid := s.Moderator("sid")
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))

	assert.Equal(t, "nothing to disable",
		must(moe.SaveConditions(s.Ctx, "", client.ConditionsChange{Config: []byte("{}")})).ETag, `"0"`)
	first := must(moe.SaveConditions(s.Ctx, "", holding("containsWord", "gambit")))
	assert.Equal(t, "in its space", []string{action("chess", "A gambit."), action("golf", "A gambit.")},
		[]string{"hold", "allow"})

	assert.Equal(t, "no ETag", testserver.StatusOf(moe.SaveConditions(s.Ctx, "", holding("containsWord", "rook"))), 428)
	must(moe.SaveConditions(s.Ctx, first.ETag, holding("containsWord", "rook")))
	assert.Equal(t, "a stale ETag",
		testserver.StatusOf(moe.SaveConditions(s.Ctx, first.ETag, holding("containsWord", "pawn"))), 412)
	assert.Equal(t, "a bad operator",
		testserver.StatusOf(moe.SaveConditions(s.Ctx, "*", holding("containsWorm", "pawn"))), 400)
	misspelled := client.ConditionsChange{Config: []byte(`{"rulez":[]}`)}
	assert.Equal(t, "a misspelled member", testserver.StatusOf(moe.SaveConditions(s.Ctx, "*", misspelled)), 400)

	assert.Equal(t, "a key without the scope",
		testserver.StatusOf(s.Client(s.Key("chess", "moderate").Key, "").Conditions(s.Ctx)), 403)
	assert.Equal(t, "another rule's history", testserver.StatusOf(sid.RuleRevisions(s.Ctx, "spam")), 404)
	assert.Equal(t, "another rule",
		testserver.StatusOf(sid.RestoreRule(s.Ctx, "spam", "", client.RuleRestore{Generation: 2})), 404)

	const history = "/plugins/conditions/history?space=chess"
	s.Get(moe.Token(), history).Want(200, "Removed:</span> gambit", "Added:</span> rook", "moe")
	s.Do(moe.Token(), "POST", history, "version=1&generation=1").Want(412, "has changed")
	s.Do(moe.Token(), "POST", history, "version=2&generation=1").WantRedirect()
	assert.Equal(t, "rolled back", []string{action("chess", "A gambit."), action("chess", "A rook.")},
		[]string{"hold", "allow"})
	assert.Equal(t, "the reason", must(moe.RuleRevisions(s.Ctx, "conditions"))[0].Why, "rolled back to generation 1")

	must(sid.SaveConditions(s.Ctx, "", holding("containsWord", "bogey")))
	assert.Equal(t, "server-wide, in a private space", action("golf", "A bogey."), "hold")
	off := must(sid.SaveConditions(s.Ctx, "*", client.ConditionsChange{Config: []byte(`{"rules":[]}`)}))
	assert.Equal(t, "enabled without rules", off.Enabled, false)
	assert.Equal(t, "without rules", action("golf", "A bogey."), "allow")
}
