package control_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/racerun"
)

var (
	serverModerator = domain.Principal{Roles: domain.RoleUser | domain.RoleModerator}
	chessModerator  = domain.Principal{Roles: domain.RoleUser | domain.RoleModerator, Space: "chess"}
)

// editing is a control service with the spaces chess and golf, and a built-in conditions plugin.
type editing struct {
	*testing.T
	control.Client
	builtin domain.Digest
	now     time.Time
}

func newEditing(t *testing.T, policy control.Policy) *editing {
	c, _ := openSpec(t, func() shard.Spec { return control.New(policy) })
	e := &editing{T: t, Client: c, now: began}
	e.builtin = e.upload("built in", true)
	for _, slug := range []string{"chess", "golf"} {
		_, err := control.NewDirectory(c).CreateSpace(t.Context(),
			domain.CreateSpace{By: operator, Space: domain.Space{Slug: slug, Name: slug}})
		must(t, err)
	}
	return e
}

func (e *editing) upload(module string, builtin bool) domain.Digest {
	v, _, err := e.Register(e.Context(),
		domain.UploadPlugin{By: operator, Name: domain.ConditionsRule, Module: []byte(module), Builtin: builtin})
	must(e, err)
	for _, to := range []domain.VersionState{domain.VersionAdmitted, domain.VersionCompiled, domain.VersionProbed} {
		v, err = e.Step(e.Context(), control.Step{Name: v.Name, Digest: v.Digest, From: v.State, To: to})
		must(e, err)
	}
	return v.Digest
}

func (e *editing) generation() uint64 {
	set, err := e.RuleSet(e.Context())
	must(e, err)
	return set.Generation
}

func (e *editing) save(by domain.Principal, space, config string) (domain.Rule, error) {
	set, err := e.SaveConditions(e.Context(), control.SaveConditions{Prepared: e.generation(),
		Limits:         domain.RuleLimits{Fuel: 7},
		SaveConditions: domain.SaveConditions{By: by, Space: space, Config: []byte(config), IfMatch: domain.AnyMatch}})
	return control.ConditionsOf(&set), err
}

func (e *editing) saveList(by domain.Principal, space, name, text string) (control.SavedList, error) {
	cmd := domain.SaveNamedList{Meta: domain.Meta{At: e.now}, By: by, Space: space, Name: name, Kind: domain.ListWords,
		Text: []byte(text), IfMatch: domain.AnyMatch}
	_, err := e.StageList(e.Context(), &cmd)
	must(e, err)
	return e.SaveNamedList(e.Context(), cmd, e.generation())
}

func (e *editing) want(what string, kind domain.Kind) func(any, error) {
	return func(_ any, err error) {
		e.Helper()
		if domain.KindOf(err) != kind {
			e.Fatalf("%s: %v, want %v", what, err, kind)
		}
	}
}

const anyText = `{"any":[{}]}`

func usingList(name, text string) string {
	return `{"rules":[{"name":"r","when":{"field":"text","op":"inList","value":"` + name + `"}}],"namedLists":{"` +
		name + `":{"digest":"` + domain.DigestOf([]byte(text)).String() + `"}}}`
}

func TestModeratorsChangeOnlyConditions(t *testing.T) {
	e := newEditing(t, control.Policy{Signed: true})
	forbidden := e.want("not allowed", domain.Forbidden)
	forbidden(e.save(domain.Principal{Roles: domain.RoleUser}, "", anyText))
	forbidden(e.save(chessModerator, "", anyText))
	forbidden(e.save(chessModerator, "golf", anyText))
	forbidden(e.saveList(chessModerator, "", "a", "x"))
	forbidden(e.saveList(chessModerator, "golf", "a", "x"))
	change := domain.SetRule{By: serverModerator, Name: domain.ConditionsRule, Active: e.builtin, Config: []byte(anyText),
		OnFailure: domain.FailAllow, Scope: []domain.ItemKind{domain.KindPost}, Limits: domain.RuleLimits{Fuel: 5}}
	forbidden(e.SetRule(t.Context(), change))
	forbidden(e.SetSpaceRule(t.Context(), "chess", change))
	e.want("the space's own rule", domain.OK)(e.save(chessModerator, "chess", anyText))

	change.By = operator
	e.want("the operator's settings", domain.OK)(e.SetRule(t.Context(), change))
	newer := e.upload("newer", true)
	for config, active := range map[string]domain.Digest{`{"any":[{"links":1}]}`: newer, `{"rules":[]}`: {}} {
		r, err := e.save(serverModerator, "", config)
		if err != nil || r.Active != active || r.OnFailure != domain.FailAllow || len(r.Scope) != 1 || r.Limits.Fuel != 5 {
			t.Errorf("%s: %+v, %v", config, r, err)
		}
	}
}

func TestModeratorsKeepAnOperatorsModuleAndCanary(t *testing.T) {
	e := newEditing(t, control.Policy{})
	own := e.upload("own", false)
	change := domain.SetRule{By: operator, Name: domain.ConditionsRule, Active: own, IfMatch: domain.AnyMatch}
	e.want("activate", domain.OK)(e.SetRule(t.Context(), change))
	if r, err := e.save(serverModerator, "", anyText); err != nil || r.Active != own || r.Limits.Fuel != 0 {
		t.Errorf("%+v, %v", r, err)
	}
	change.Canary, change.Prepared = &domain.Candidate{Digest: own, Config: []byte(anyText), Share: 1}, e.generation()
	e.want("start a canary", domain.OK)(e.SetRule(t.Context(), change))
	e.want("during a canary", domain.Conflict)(e.save(serverModerator, "", anyText))
}

func TestRuleHistoryIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	e := newEditing(t, control.Policy{})
	for _, tc := range []struct{ padding, saves, kept int }{
		{0, domain.MaxRuleRevisions + 3, domain.MaxRuleRevisions}, {250 << 10, 10, domain.MaxRuleHistory / (250 << 10)},
	} {
		var r domain.Rule
		var err error
		for i := range tc.saves {
			r, err = e.save(chessModerator, "chess", fmt.Sprintf(`{"any":[%d%s]}`, i, strings.Repeat(" ", tc.padding)))
			must(t, err)
		}
		all, err := e.Revisions(t.Context(), "chess", domain.ConditionsRule)
		if err != nil || len(all) != tc.kept || all[0].Generation != r.Changed {
			t.Errorf("%d revisions, want %d: %v", len(all), tc.kept, err)
		}
	}
}

func TestPinsAreChecked(t *testing.T) {
	e := newEditing(t, control.Policy{})
	e.want("golf's list", domain.OK)(e.saveList(serverModerator, "golf", "clubs", "iron"))
	e.want("another space's list", domain.Conflict)(e.save(chessModerator, "chess", usingList("clubs", "iron")))
	e.want("a space's list on the server", domain.Conflict)(e.save(serverModerator, "", usingList("clubs", "iron")))
	e.want("a stale version", domain.Conflict)(e.save(serverModerator, "golf", usingList("clubs", "wood")))
	e.want("the current version", domain.OK)(e.save(serverModerator, "golf", usingList("clubs", "iron")))

	e.want("the same name on the server", domain.OK)(e.saveList(serverModerator, "", "clubs", "night"))
	golf, err := e.SpaceRules(t.Context(), "golf")
	if err != nil || string(golf.Rules[0].Config) != usingList("clubs", "iron") {
		t.Errorf("golf left its own list: %+v, %v", golf, err)
	}
}

// A version that a rule has used outlives its list, for replay. Other versions are deleted with the list.
func TestPinnedListVersionsStay(t *testing.T) {
	e := newEditing(t, control.Policy{})
	ok := e.want("setup", domain.OK)
	ok(e.saveList(serverModerator, "", "words", "unused"))
	ok(e.saveList(serverModerator, "", "words", "first"))
	ok(e.save(chessModerator, "chess", usingList("words", "first")))
	ok(e.saveList(serverModerator, "", "words", "second"))
	for range domain.MaxRuleRevisions {
		ok(e.save(chessModerator, "chess", anyText))
	}
	e.now = e.now.Add(2 * time.Hour)
	ok(e.saveList(serverModerator, "", "other", "x"))
	ok(e.Module(t.Context(), domain.DigestOf([]byte("unused"))))
	must(t, e.DeleteNamedList(t.Context(), domain.DeleteNamedList{Meta: domain.Meta{At: e.now}, By: serverModerator,
		Name: "words", IfMatch: domain.AnyMatch}))
	for text, kind := range map[string]domain.Kind{"unused": domain.NotFound, "first": domain.OK, "second": domain.OK} {
		e.want(text, kind)(e.Module(t.Context(), domain.DigestOf([]byte(text))))
	}
}

func TestSpacesHaveTheirOwnBacktestQuota(t *testing.T) {
	e := newEditing(t, control.Policy{})
	chessOperator := domain.Principal{Roles: domain.RoleUser | domain.RoleOperator, Space: "chess"}
	start := func(by domain.Principal, space string) (domain.Backtest, error) {
		return e.StartBacktest(t.Context(),
			domain.StartBacktest{By: by, Space: space, Rule: domain.ConditionsRule, Digest: e.builtin})
	}
	e.want("the server's content", domain.Forbidden)(start(chessOperator, ""))
	e.want("another space's content", domain.Forbidden)(start(chessOperator, "golf"))
	server, err := start(operator, "")
	must(t, err)
	e.want("cancel the server's", domain.NotFound)(e.CancelBacktest(t.Context(), chessOperator, server.ID))
	for range 15 {
		b, err := start(chessOperator, "chess")
		must(t, err)
		e.want("cancel", domain.OK)(e.CancelBacktest(t.Context(), chessOperator, b.ID))
	}
	for _, kind := range []domain.Kind{domain.OK, domain.OK, domain.Conflict} {
		e.want("queue", kind)(start(chessOperator, "chess"))
	}
	if all, err := e.Backtests(t.Context(), 100); err != nil || len(all) != 11 || all[10].ID != server.ID {
		t.Errorf("%d backtests, want the server's and ten of the space: %v", len(all), err)
	}
}

func TestSpacesCannotStallTheServersBacktests(t *testing.T) {
	e := newEditing(t, control.Policy{})
	cmd := domain.StartBacktest{By: domain.Principal{Roles: domain.RoleUser | domain.RoleOperator, Space: "chess"},
		Space: "chess", Rule: domain.ConditionsRule, Digest: e.builtin, CPU: 0.01}
	e.want("a slow backtest", domain.Invalid)(e.StartBacktest(t.Context(), cmd))
	cmd.CPU = 0
	e.want("the space's", domain.OK)(e.StartBacktest(t.Context(), cmd))
	cmd.By, cmd.Space = operator, ""
	server, err := e.StartBacktest(t.Context(), cmd)
	must(t, err)
	if next, _, err := e.ClaimBacktest(t.Context(), "n1"); err != nil || next.ID != server.ID {
		t.Errorf("claimed %+v, %v; want the server's", next, err)
	}
}
