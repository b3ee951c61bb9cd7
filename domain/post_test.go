package domain

import (
	"testing"
	"time"
)

// A rule's decision that comes after a person's, because its event could not be taken before, changes nothing any more.
func TestAwaits(t *testing.T) {
	person := ID{1}
	for _, tc := range []struct {
		name string
		item Content
		by   ID // the ticket
		rev  uint32
		want bool
	}{
		{"a rule's", Content{Rev: 2, Status: Pending}, ID{}, 2, true},
		{"a rule's after a person's", Content{Rev: 2, Status: Approved}, ID{}, 2, false},
		{"a person's after a rule's", Content{Rev: 2, Status: Held}, person, 2, true},
		{"a rule's again, when a person takes theirs back", Content{Rev: 2, Status: Approved}, person, 2, true},
		{"about an older text", Content{Rev: 2, Status: Pending}, person, 1, false},
		{"about what is deleted", Content{Rev: 2, Status: Pending, Deleted: true}, person, 2, false},
	} {
		if got := tc.item.Awaits(&Decision{Ticket: tc.by, Rev: tc.rev}); got != tc.want {
			t.Errorf("%s: %v", tc.name, got)
		}
	}
}

// What a person says of the older text that is shown beside a newer one takes it away, unless they approve it: also when they take an approval back.
func TestTakesBack(t *testing.T) {
	item := Content{Rev: 2, ShownRev: 1, Status: Pending}
	for _, tc := range []struct {
		name   string
		ticket ID
		rev    uint32
		status Status
		want   bool
	}{
		{"rejected", ID{1}, 1, Rejected, true},
		{"held again", ID{1}, 1, Held, true},
		{"approved again", ID{1}, 1, Approved, false},
		{"a rule's", ID{}, 1, Rejected, false},
		{"the newer text", ID{1}, 2, Rejected, false},
	} {
		if got := item.TakesBack(&Decision{Ticket: tc.ticket, Rev: tc.rev, Status: tc.status}); got != tc.want {
			t.Errorf("%s: %v", tc.name, got)
		}
	}
}

// A person's decision that is delivered again, because its event could not be taken before, changes nothing after a newer one about the same text:
// neither while that is the newest, nor while it is shown beside a newer one. About another text it still counts.
func TestDecisionsInOrder(t *testing.T) {
	at := time.UnixMilli(1_700_000_000_000)
	says := func(rev uint32, s Status, n int) *Decision {
		return &Decision{Ticket: ID{1}, Rev: rev, Status: s, Told: at.Add(time.Duration(n) * time.Second)}
	}
	first, second := says(1, Rejected, 1), says(1, Approved, 2)
	item := Content{Rev: 1, Status: Held}
	if !item.Awaits(first) {
		t.Error("the first decision is refused")
	}
	item.Decide(second, at)
	if item.Awaits(first) || !item.Awaits(second) || !item.Awaits(&Decision{Ticket: ID{1}, Rev: 1}) {
		t.Errorf("after the second: %+v", item)
	}
	for range 2 { // edits
		item.Edit(at)
		if item.TakesBack(first) || !item.TakesBack(says(1, Rejected, 3)) {
			t.Errorf("beside a newer text: %+v", item)
		}
	}
	item.Decide(says(3, Rejected, 5), at)
	if !item.TakesBack(says(1, Rejected, 4)) || item.Awaits(says(3, Approved, 4)) {
		t.Errorf("after a decision about the newer text: %+v", item)
	}
}

// A version matches if its reader has seen the present text. Programs that keep no Written are taken at their word only.
func TestMatches(t *testing.T) {
	first, edited := Content{Rev: 1, Moved: 3}, Content{Rev: 1, Moved: 3}
	edited.Edit(time.Time{})
	edited.Moved += 2
	for _, tc := range []struct {
		name string
		item Content
		from uint64
		to   uint64
	}{
		{"never edited", first, 1, 3},
		{"edited", edited, 4, 6},
		{"edited by an older program", Content{Rev: 2, Moved: 6}, 6, 6},
	} {
		for version := range tc.item.Moved + 2 {
			if got := tc.item.Matches(version); got != (version >= tc.from && version <= tc.to) {
				t.Errorf("%s: version %d: %v", tc.name, version, got)
			}
		}
		if !tc.item.Matches(AnyMatch) {
			t.Errorf("%s: * does not match", tc.name)
		}
	}
}

// A later export corrects what an earlier one brought, and nothing that people here have changed.
func TestCorrects(t *testing.T) {
	id := ImportedID(KindComment, 3, "k")
	s := &Standing{By: ID{1}, Status: Approved}
	brought := Content{Rev: 1, Moved: 1, CreatedAt: time.UnixMilli(1)}
	brought.Keep(s)
	for name, tc := range map[string]struct {
		id     ID
		change func(c *Content)
		same   bool
		s      *Standing
		want   bool
	}{
		"the same":           {id, nil, true, s, false},
		"another text":       {id, nil, false, s, true},
		"spam by now":        {id, nil, true, &Standing{Status: Rejected}, true},
		"deleted by now":     {id, nil, true, &Standing{Status: Approved, Deleted: true}, true},
		"for the rules":      {id, nil, false, nil, true},
		"the same for rules": {id, nil, true, nil, false},
		"of an old program":  {NewID(3, time.UnixMilli(1e12), 1), nil, false, s, false},
		"edited here":        {id, func(c *Content) { c.Edit(time.UnixMilli(2)); c.Roles = RoleUser }, false, s, false},
		"deleted here":       {id, func(c *Content) { c.Deleted = true }, false, s, false},
		"decided about here": {id, func(c *Content) { c.ReviewedAt = time.UnixMilli(2) }, false, s, false},
	} {
		c := brought
		if tc.change != nil {
			tc.change(&c)
		}
		if got := c.Corrects(tc.id, tc.same, tc.s); got != tc.want {
			t.Errorf("%s: %v", name, got)
		}
	}
	brought.Correct(s)
	if brought.Rev != 2 || brought.ShownRev != 2 || !brought.EditedAt.IsZero() || !brought.Corrects(id, false, s) {
		t.Errorf("%+v", brought)
	}
}
