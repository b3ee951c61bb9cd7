package builder

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// markPrefix starts the name of the form field that says whether the rule should match a decision's content.
const markPrefix = "mark-"

// defaultLabelDays is how long an author label lasts unless the moderator enters another number.
const defaultLabelDays = "30"

// A draft is a rule in the editor, with its values as they were typed.
type draft struct {
	Original string // the name under which the rule is stored; empty for a new rule
	Base     string // the fingerprint of the stored rule when the editor was opened

	Name, Label, Note, Message string
	Action                     conditions.Action
	Priority, Expires          string
	QueuePriority              string
	Exempt                     []string
	AuthorLabel, LabelDays     string
	When                       *conditionform.Condition
	BeforeSending              bool

	// CorrectsBody says that the moderator has accepted the correction for a rule that counts appended text.
	CorrectsBody bool

	// The tests are stored as changes, so that tests which another moderator adds in the meantime are kept.
	Marks   map[string]bool // by decision ID: whether the rule should match
	Removed []string        // the keys of removed tests
	// Warned says that the moderator has been told about failing tests, so the next save goes ahead.
	Warned bool
}

func draftOf(r *conditions.Rule) *draft {
	d := &draft{
		Name:     r.Name,
		Label:    r.Label,
		Note:     r.Note,
		Message:  r.Message,
		Action:   cmp.Or(r.Action, conditions.Hold),
		Priority: strconv.Itoa(r.Priority),
		Exempt:   r.Exempt,
		When:     conditionform.Of(&r.When),
		Marks:    map[string]bool{},
	}
	d.QueuePriority = r.QueuePriority
	d.BeforeSending = r.BeforeSending
	d.LabelDays = defaultLabelDays
	if r.LabelAuthor != nil {
		d.AuthorLabel = r.LabelAuthor.Name
		d.LabelDays = strconv.Itoa(r.LabelAuthor.Days)
	}
	if !r.Expires.IsZero() {
		d.Expires = r.Expires.UTC().Format(web.FormTime)
	}
	return d
}

func parseDraft(form url.Values) (*draft, error) {
	get := func(name string) string { return strings.TrimSpace(form.Get(name)) }
	d := &draft{
		Original:      form.Get("original"),
		Base:          get("base"),
		Name:          get("name"),
		Label:         get("label"),
		Note:          get("note"),
		Message:       get("message"),
		Action:        conditions.Action(get("then")),
		Priority:      get("priority"),
		Expires:       get("expires"),
		Exempt:        form["exempt"],
		Marks:         map[string]bool{},
		Removed:       form["removed"],
		Warned:        get("warned") != "",
		QueuePriority: get("queuePriority"),
		AuthorLabel:   get("authorLabel"),
		LabelDays:     cmp.Or(get("labelDays"), defaultLabelDays),
		CorrectsBody:  get("body") != "" || get("do") == "body",
		BeforeSending: get("beforeSending") != "",
	}
	for name := range form {
		if id, ok := strings.CutPrefix(name, markPrefix); ok {
			if _, err := domain.ParseID(id); err != nil {
				return nil, conditionform.ErrBadForm
			}
			d.Marks[id] = get(name) == "match"
		}
	}
	if max(len(d.Marks), len(d.Removed), len(d.Exempt)) > 2*conditions.MaxTests {
		return nil, conditionform.ErrBadForm
	}
	if key, ok := strings.CutPrefix(get("do"), "untest:"); ok {
		delete(d.Marks, key)
		d.Removed = append(d.Removed, key)
	}
	var err error
	d.When, err = conditionform.Parse(form)
	return d, err
}

// fingerprint identifies the parts of a rule that a save overwrites.
func fingerprint(r conditions.Rule) string {
	r.Disabled = false
	r.Tests = nil
	return digestOf(r)
}

func digestOf(v any) string {
	text, _ := json.Marshal(v) // decoded or validated values can always be encoded
	return strconv.FormatUint(domain.Hash64(text), 36)
}

// testKey identifies a test among those of its rule.
func testKey(t *conditions.Test) string { return cmp.Or(t.Item.Decision, digestOf(t.Item)) }

// tests applies the draft's changes to the tests of the stored rule, which may be nil.
func (d *draft) tests(stored *conditions.Rule) (all []conditions.Test) {
	if stored != nil {
		all = slices.DeleteFunc(slices.Clone(stored.Tests), func(t conditions.Test) bool {
			return slices.Contains(d.Removed, testKey(&t))
		})
	}
	for _, decision := range slices.Sorted(maps.Keys(d.Marks)) {
		all = withTest(all, decision, d.Marks[decision])
	}
	return all
}

// withTest adds or replaces the test for a decision's content.
func withTest(all []conditions.Test, decision string, match bool) []conditions.Test {
	if i := slices.IndexFunc(all, func(t conditions.Test) bool { return t.Item.Decision == decision }); i >= 0 {
		all[i].Match = match
		return all
	}
	return append(all, conditions.Test{Item: domain.TestItem{Decision: decision}, Match: match})
}

// rule converts the draft, and reports every field that is missing or malformed. stored may be nil.
func (d *draft) rule(stored *conditions.Rule) (r conditions.Rule, err error) {
	var faults domain.Fields
	r = conditions.Rule{
		Name:     d.Name,
		Action:   d.Action,
		Label:    d.Label,
		Note:     d.Note,
		When:     d.When.Node(),
		Tests:    d.tests(stored),
		BodyOnly: d.bodyOnly(stored),
	}
	if d.Action == conditions.Allow {
		r.Exempt = d.Exempt
	}
	if d.Action != conditions.Allow && d.Action != conditions.Premoderate { // the form hides these fields
		r.Message = d.Message
		r.BeforeSending = d.BeforeSending
	}
	if d.Action.OpensTicket() {
		r.QueuePriority = d.QueuePriority
	}
	if d.Name == "" {
		faults.Add("name", "Enter a name for the rule.")
	}
	stops := d.Action == conditions.Hold || d.Action == conditions.Reject // both have a default message
	if d.Message == "" && (d.Action == conditions.Notify || (r.BeforeSending && !stops)) {
		faults.Add("message", "Enter the message that the author should get.")
	}
	r.LabelAuthor = d.labelRequest(&faults)
	d.When.Walk(func(c *conditionform.Condition) {
		switch {
		case c.Mode == "" && c.Blank():
			faults.Add(c.Name("value"), "Enter a value for this condition, or remove it.")
		case c.Mode != "" && len(c.Children) == 0:
			faults.Add(c.Name("mode"), "Add at least one condition.")
		}
	})
	if r.Priority, err = strconv.Atoi(cmp.Or(d.Priority, "0")); err != nil {
		faults.Add("priority", "Enter a whole number.")
	}
	switch {
	case d.Expires == "":
	case stored != nil && d.Expires == stored.Expires.UTC().Format(web.FormTime):
		r.Expires = stored.Expires // the form has no seconds
	default:
		if r.Expires, err = time.Parse(web.FormTime, d.Expires); err != nil {
			faults.Add("expires", "Enter a date and a time, or leave this field empty.")
		}
	}
	return r, faults.Err()
}

// labelRequest returns the label that the rule gives authors, or nil. It adds any problems to faults.
func (d *draft) labelRequest(faults *domain.Fields) *domain.LabelRequest {
	if d.AuthorLabel == "" {
		return nil
	}

	if !domain.ValidAuthorLabel(d.AuthorLabel) {
		faults.Add("authorLabel", "Use up to 40 lowercase letters, digits, hyphens and underscores.")
	}
	days, err := strconv.Atoi(d.LabelDays)
	if err != nil || days < 1 || days > domain.MaxRuleLabelDays {
		faults.Add("labelDays", "Enter a whole number from 1 to 90.")
	}
	return &domain.LabelRequest{Name: d.AuthorLabel, Days: days}
}

// explain turns a validation error about the rule at an index into an error about the draft's form field.
func (d *draft) explain(err error, index int) error {
	invalid, ok := errors.AsType[*conditions.Error](err)
	if !ok {
		return err
	}
	rule := "rules[" + strconv.Itoa(index) + "]."
	field, own := strings.CutPrefix(invalid.Path, rule)
	if own && slices.Contains([]string{"name", "label", "note", "message", "priority", "expires"}, field) {
		return domain.InvalidField(field, "This value cannot be used: %s.", invalid.Problem)
	}
	if own && field == "beforeSending" {
		return domain.InvalidField(field, "Clear this checkbox, or remove the condition: %s.", invalid.Problem)
	}
	if own && field == "labelAuthor.name" {
		return domain.InvalidField("authorLabel", "This value cannot be used: %s.", invalid.Problem)
	}
	return d.When.Explain(invalid, rule+"when")
}

// apply puts the draft into a rule set. It fails with Conflict if another moderator has changed the same rule.
func (d *draft) apply(set *ruleSet, enabled *bool) error {
	stored := set.find(d.Original)
	r, err := d.rule(stored)
	if err != nil {
		return err
	}
	if same := set.find(r.Name); same != nil && same != stored {
		if stored != nil || fingerprint(*same) != fingerprint(r) {
			return domain.InvalidField("name", "Another rule already has this name.")
		}
		stored = same // the form was sent twice
	}
	if stored == nil { // new, or deleted in the meantime
		set.Rules = append(set.Rules, r)
		stored = &set.Rules[len(set.Rules)-1]
	} else if now := fingerprint(*stored); now != d.Base && now != fingerprint(r) {
		return &editConflict{*stored}
	}
	r.Disabled = stored.Disabled
	if enabled != nil {
		r.Disabled = !*enabled
	}
	set.rename(stored.Name, r.Name)
	*stored = r
	return set.Validate()
}

// rename updates the exemptions that refer to a rule.
func (s *ruleSet) rename(from, to string) {
	for _, r := range s.Rules {
		if i := slices.Index(r.Exempt, from); i >= 0 {
			r.Exempt[i] = to
		}
	}
}

// An editConflict holds the version of a rule that another moderator saved while the draft was open.
type editConflict struct{ theirs conditions.Rule }

func (e *editConflict) Error() string { return e.Unwrap().Error() }

func (e *editConflict) Unwrap() error {
	return domain.Errorf(domain.Conflict, "Another moderator changed this rule while you were editing it. "+
		"Their version is shown below. Save again to replace it with yours.")
}
