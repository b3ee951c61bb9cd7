package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/testserver"
)

// arrange saves the named conditions in this order, as a moderator does. A new one looks for its own name.
func (r *rulesRepo) arrange(names ...string) {
	config := r.conditions()
	var rules []conditions.Rule
	for _, name := range names {
		rule := decode[conditions.Rule](r.t, wordCondition(name, name))
		if i := slices.IndexFunc(config.Rules, func(c conditions.Rule) bool { return c.Name == name }); i >= 0 {
			rule = config.Rules[i]
		}
		rules = append(rules, rule)
	}

	config.Rules = rules
	testserver.Must(r.Operator.SaveConditions(r.t.Context(), "*",
		client.ConditionsChange{Config: testserver.Must(config.Marshal())}))
}

func (r *rulesRepo) conditions() *conditions.Config {
	return testserver.Must(conditions.Decode(testserver.Must(r.Operator.Conditions(r.t.Context())).Config))
}

func (r *rulesRepo) wantOrder(want ...string) {
	r.t.Helper()
	var got []string
	for _, rule := range r.conditions().Rules {
		got = append(got, rule.Name)
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("the server has the conditions %q, want %q", got, want)
	}
}

// writeOrdered writes the file of a condition that looks for its own name.
func (r *rulesRepo) writeOrdered(name string, order int) {
	text := fmt.Sprintf(`{"order": %d, %s`, order, wordCondition(name, name)[1:])
	r.write("conditions/"+strings.ToLower(name)+".json", text)
}

func (r *rulesRepo) replace(name, old, replacement string) {
	r.t.Helper()
	if !strings.Contains(r.read(name), old) {
		r.t.Fatalf("%s lacks %s:\n%s", name, old, r.read(name))
	}
	r.write(name, strings.Replace(r.read(name), old, replacement, 1))
}

func TestRulesKeepTheirOrder(t *testing.T) {
	r := newRulesRepo(t)
	r.arrange("Zebra", "Pear", "Apple")
	r.ok("pull", "Pulled 3 changes.")
	r.readOnly(0, "apply", "No changes.")

	second := r.on(testserver.Start(t, testserver.WithData(t.TempDir())))
	second.ok("apply")
	second.wantOrder("Zebra", "Pear", "Apple")

	// A condition that is renamed, edited and moved to another file stays ahead of a moderator's.
	r.arrange("Zebra", "Moss", "Pear", "Apple", "Fern")
	r.remove("conditions/zebra.json")
	r.writeOrdered("Horse", 10)
	r.commit()
	r.ok("apply --prune", "Applied 2 changes.")
	r.wantOrder("Horse", "Moss", "Pear", "Apple", "Fern")

	stale := r.clone()
	r.replace("conditions/apple.json", `"order": 30`, `"order": 5`)
	r.commit()
	r.ok("pull", "keep     order (changed in the directory")
	r.git("checkout", ".")
	r.git("clean", "--force")
	r.clone().ok("apply", "- conditions: Horse, Pear, Apple", "+ conditions: Apple, Horse, Pear", "Applied 1 change.")
	r.wantOrder("Apple", "Moss", "Horse", "Pear", "Fern")
	stale.readOnly(0, "apply", "keep     order (applied from commit", "No changes.")

	r.git("revert", "--no-edit", "HEAD")
	r.clone().ok("apply", "Applied 1 change.")
	r.wantOrder("Horse", "Moss", "Pear", "Apple", "Fern")
	r.clone().readOnly(0, "apply", "No changes.")
}

func TestRulesReorderedOnTheServer(t *testing.T) {
	r := newRulesRepo(t)
	r.writeOrdered("Zebra", 10)
	r.writeOrdered("Pear", 20)
	r.writeOrdered("Apple", 30)
	r.ok("apply")

	r.arrange("Pear", "Apple", "Zebra")
	r.readOnly(0, "apply", "keep     order (changed on the server)", "No changes.")
	r.writeOrdered("Plum", 40)
	r.ok("apply", "keep     order", "Applied 1 change.")
	r.wantOrder("Pear", "Apple", "Zebra", "Plum")

	r.writeOrdered("Plum", 15)
	r.readOnly(1, "apply", "conflict order (changed on the server)")
	r.run(1, "pull", "1 conflict")
	r.writeOrdered("Plum", 40)

	before := r.read("conditions/pear.json") + r.read("conditions/apple.json") + r.read("conditions/plum.json")
	r.ok("pull", "update   order", "Pulled 1 change.")
	if before != r.read("conditions/pear.json")+r.read("conditions/apple.json")+r.read("conditions/plum.json") {
		t.Error("the pull has changed the files of conditions that have not moved")
	}
	if out := r.readOnly(0, "apply") + r.ok("pull"); out != "No changes.\nNo changes.\n" {
		t.Errorf("after the pull:\n%s", out)
	}

	r.arrange("Plum", "Pear", "Apple", "Zebra")
	r.ok("apply --force", "update   order")
	r.wantOrder("Pear", "Apple", "Zebra", "Plum")
}

// Released versions wrote no order into the files.
func TestRulesWithoutAnOrder(t *testing.T) {
	r := newRulesRepo(t)
	for _, name := range []string{"Zebra", "Pear", "Apple"} {
		r.write("conditions/"+strings.ToLower(name)+".json", wordCondition(name, name))
		r.ok("apply", "Applied 1 change.")
	}
	if out := r.readOnly(0, "apply"); out != "No changes.\n" {
		t.Errorf("the files differ from what they applied:\n%s", out)
	}

	r.write("conditions/zebra.json", wordCondition("Horse", "hooves"))
	r.replace("conditions/pear.json", `"name": "Pear"`, `"name": "Plum"`)
	r.check(os.Rename(filepath.Join(r.dir, "conditions/pear.json"), filepath.Join(r.dir, "conditions/plum.json")))
	r.ok("apply --prune", "Applied 4 changes.")
	r.wantOrder("Horse", "Plum", "Apple")

	r.ok("pull", "update   order", "Pulled 1 change.")
	want := strings.Replace(wordCondition("Apple", "Apple"), `"when"`, `"order": 30, "when"`, 1)
	if got := r.read("conditions/apple.json"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	r.readOnly(0, "apply", "No changes.")
}
