package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/rules/goldenfile"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
)

// replayTestOptions are the arguments of "decision replay --test".
type replayTestOptions struct {
	dir, rule, want, name string
	keepIdentifiers       bool
}

const erasureWarning = `Warning: the test contains a member's text, and what the rule had stored. Deleting the
content or the account cannot erase a copy in Git, or in a module that is built with the test.
Reduce the test to what the rule needs before you commit it.`

// writeReplayTest adds a decision to a plugin's golden tests, or prints it as a golden.json.
func (a *app) writeReplayTest(ctx context.Context, api *client.Client, r *domain.Replay, o replayTestOptions) error {
	makeTest := a.localTest
	if o.dir == "" {
		makeTest = recordedTest
	}
	t, err := makeTest(ctx, api, r, o)
	if err != nil {
		return a.toolError(err)
	}

	if t.Test.Want.Action, err = o.expectedAction(&t.Outcome); err != nil {
		return err
	}
	if o.name != "" {
		t.Test.Name = o.name
	}
	if err := a.saveTest(&t.Test, o.dir); err != nil {
		return err
	}

	a.explainTest(&t, o)
	return nil
}

// recordedTest returns a test for the version that ran in a decision.
func recordedTest(ctx context.Context, api *client.Client, r *domain.Replay,
	o replayTestOptions) (t domain.DecisionTest, err error) {
	if r.Note != "" {
		return t, errors.New(display.Printable(r.Note))
	}
	rule, err := o.chooseRule(&r.Decision)
	if err != nil {
		return t, err
	}
	return api.DecisionTest(ctx, r.Decision.ID, rule, o.keepIdentifiers)
}

// localTest returns a test for the code in o.dir. It has that code's outcome if the code fails or the rule did not run
// in the decision, and otherwise the recorded outcome.
func (a *app) localTest(ctx context.Context, api *client.Client, r *domain.Replay,
	o replayTestOptions) (t domain.DecisionTest, err error) {
	rule, err := o.chooseRule(&r.Decision)
	if err != nil {
		return t, err
	}
	item, err := api.DecisionTest(ctx, r.Decision.ID, "", true)
	if err != nil {
		return t, err
	}

	var input *domain.GoldenTest
	if rule != "" {
		recorded, err := api.DecisionTest(ctx, r.Decision.ID, rule, true)
		if err != nil {
			return t, err
		}
		input = &recorded.Test
	}

	built, err := authoring.Build(ctx, o.dir)
	if err != nil {
		return t, err
	}
	a.printBuildWarnings(built.Warnings)

	local, err := authoring.Reproduce(ctx, built, item.Test, input, o.keepIdentifiers)
	local.Outcome.Rule = "in " + o.dir
	if err != nil || local.Outcome.Failure != "" {
		return local, err
	}

	fmt.Fprintf(a.err, "The code in %s runs without an error on this content, and returns %s.\n", o.dir,
		local.Outcome.Action)
	if rule == "" {
		return local, nil
	}
	if t, err = recordedTest(ctx, api, r, o); err != nil {
		return t, err
	}

	// The local code can depend on an identifier that the recorded version ignored.
	if slices.ContainsFunc(local.Kept, func(name string) bool { return slices.Contains(t.Replaced, name) }) {
		t.Test = local.Test
		t.Kept = local.Kept
		t.Replaced = local.Replaced
	}
	return t, nil
}

// chooseRule returns the rule that --rule or the directory names, or else the one that failed or decided. It returns ""
// if the directory's rule did not run.
func (o replayTestOptions) chooseRule(d *domain.Decision) (name string, err error) {
	if o.dir != "" {
		if name, err = authoring.NameOf(o.dir); err != nil {
			return "", err
		}
	}
	if o.rule != "" {
		name = o.rule
	}

	var all, found []string
	for _, r := range d.Rules {
		if !r.IsPlugin() {
			continue
		}
		if r.Rule == o.rule {
			return r.Rule, nil
		}
		all = append(all, r.Rule)
		if path.Base(r.Rule) == name || (name == "" && r.Failure+r.FellBack != "") {
			found = append(found, r.Rule)
		}
	}

	deciding := d.Deciding()
	objected := deciding != nil && deciding.IsPlugin() && deciding.Action >= domain.ActionFlag
	switch {
	case len(found) == 1:
		return found[0], nil
	case name == "" && len(found) == 0 && objected:
		return deciding.Rule, nil
	case o.dir != "" && len(found) == 0 && o.rule == "":
		return "", nil
	case name != "" && len(found) == 0:
		return "", fmt.Errorf("the rule %q did not run for this decision; pass its directory without --rule, "+
			"or --rule with one of: %s", name, strings.Join(all, ", "))
	}
	return "", fmt.Errorf("pass a plugin's directory, or --rule with one of the decision's rules: %s",
		strings.Join(all, ", "))
}

// expectedAction returns --want, or else the opposite of the recorded verdict. After a failure, any verdict will do.
func (o replayTestOptions) expectedAction(recorded *domain.RuleOutcome) (*domain.Action, error) {
	switch {
	case o.want != "":
		want := new(domain.Action)
		return want, want.UnmarshalText([]byte(o.want))
	case recorded.Failure != "":
		return nil, nil
	case recorded.Action >= domain.ActionFlag:
		return new(domain.ActionNone), nil
	}
	return new(domain.ActionHold), nil
}

func (a *app) saveTest(test *domain.GoldenTest, dir string) error {
	if dir == "" {
		text, err := goldenfile.Append("", test)
		if err != nil {
			return err
		}
		_, err = io.WriteString(a.out, text)
		return err
	}

	if err := authoring.AddTest(dir, test); err != nil {
		return err
	}
	_, err := fmt.Fprintf(a.err, "Added the test %q to %s.\n", test.Name, filepath.Join(dir, abi.GoldenFile))
	return err
}

func (a *app) explainTest(t *domain.DecisionTest, o replayTestOptions) {
	say := func(format string, args ...any) { fmt.Fprintln(a.err, display.Printable(fmt.Sprintf(format, args...))) }

	recorded := "returned " + t.Outcome.Action.String()
	if t.Outcome.Failure != "" {
		recorded = "failed (" + t.Outcome.Failure + ")"
	}
	expected := "any verdict"
	if want := t.Test.Want.Action; want != nil {
		expected = want.String()
	}
	if o.want == "" {
		expected += "; --want changes that"
	}
	say("The rule %s %s. The test expects %s.", t.Outcome.Rule, recorded, expected)

	if !t.Reproduced {
		say("Warning: the test does not reproduce this result. It can depend on the server's load, the rule's " +
			"limits, or a long list.")
	}
	if o.dir != "" && t.Test.Config != nil {
		say("The test has the rule's settings from the server, which differ from %s.", abi.ConfigFile)
	}
	if len(t.Replaced) > 0 {
		say("Replaced: %s.", strings.Join(t.Replaced, ", "))
	}
	if len(t.Kept) > 0 && o.keepIdentifiers {
		say("Kept: %s.", strings.Join(t.Kept, ", "))
	} else if len(t.Kept) > 0 {
		say("Kept, because the result depends on them: %s.", strings.Join(t.Kept, ", "))
	}
	fmt.Fprintf(a.err, "\n%s\n", erasureWarning)
}
