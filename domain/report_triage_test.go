package domain

import (
	"testing"
	"time"
)

// The reports are written for this test.
func TestReportRank(t *testing.T) {
	established := ReportFacts{Standing: ReporterEstablished}
	for _, tc := range []struct {
		text     string
		severity PolicySeverity
		facts    ReportFacts
		want     TicketPriority
		cause    PriorityCause
	}{
		{defaultReasons[0], 0, established, PriorityNormal, ""},
		{defaultReasons[1], 0, established, PriorityNormal, ""},
		{defaultReasons[2], 0, established, PriorityUrgent, CausePrivateInformation},
		{defaultReasons[3], 0, established, PriorityUrgent, CauseDanger},
		{"That is Anna's ADDRESS!", 0, established, PriorityUrgent, CausePrivateInformation},
		{"doxxing", 0, established, PriorityUrgent, CausePrivateInformation},
		{"Er droht mir.", 0, established, PriorityUrgent, CauseDanger},
		{"self-harm", 0, established, PriorityUrgent, CauseDanger},
		{"An unorthodox, bombastic post about skill themes", 0, established, PriorityNormal, ""},
		{"Please look.", PolicyHigh, established, PriorityUrgent, CausePolicy},
		{defaultReasons[2], PolicyMedium, established, PriorityNormal, ""},
		{defaultReasons[0] + " It has my phone number.", PolicyMedium, established, PriorityUrgent, CausePrivateInformation},
		{"x", PolicyHigh, ReportFacts{true, ReporterTrusted}, PriorityNormal, CausePolicy},
		{"x", PolicyHigh, ReportFacts{false, ReporterUnreliable}, PriorityNormal, CausePolicy},
		{"x", PolicyLow, ReportFacts{true, ReporterUnreliable}, PriorityLow, ""},
	} {
		if got := tc.facts.Rank(tc.severity, tc.text, time.Time{}); got != (TicketRank{Priority: tc.want, Cause: tc.cause}) {
			t.Errorf("%q, %v, %+v: got %+v, want %v and %q", tc.text, tc.severity, tc.facts, got, tc.want, tc.cause)
		}
	}
}

func TestReporterStanding(t *testing.T) {
	const old = NewcomerAge
	for record, want := range map[ReporterRecord]ReporterStanding{
		{old - 1, 50, 0}: ReporterNew, {old, 0, 0}: ReporterEstablished, {old, 2, 0}: ReporterEstablished,
		{old, 3, 1}: ReporterTrusted, {old, 3, 2}: ReporterEstablished, {old, 0, 2}: ReporterEstablished,
		{old, 1, 3}: ReporterUnreliable, {0, 0, 3}: ReporterUnreliable,
	} {
		if got := record.Standing(); got != want {
			t.Errorf("%+v: got %d, want %d", record, got, want)
		}
	}
}

func TestReleasedTicketsHaveARank(t *testing.T) {
	at := time.UnixMilli(1_700_000_000_000)
	veteran, newcomer := NewID(1, at.Add(-NewcomerAge), 1), NewID(1, at, 2)
	for _, tc := range []struct {
		ticket Ticket
		due    time.Duration
	}{
		{Ticket{Kind: TicketHeld, Text: "It looks threatening."}, 72 * time.Hour},
		{Ticket{Kind: TicketHeld, EscalatedAt: at.Add(time.Hour)}, 2 * time.Hour},
		{Ticket{Kind: TicketRule, EscalatedAt: at.Add(time.Hour)}, time.Hour},
		{Ticket{Kind: TicketAppeal}, 24 * time.Hour},
		{Ticket{Kind: TicketSupport}, 24 * time.Hour},
		{Ticket{Kind: TicketReport, Opener: veteran, Text: defaultReasons[4]}, 24 * time.Hour},
		{Ticket{Kind: TicketReport, Opener: veteran, Text: defaultReasons[2]}, time.Hour},
		{Ticket{Kind: TicketReport, Opener: newcomer, Text: defaultReasons[2]}, 4 * time.Hour},
	} {
		tc.ticket.CreatedAt = at
		if got := new(Site).QueueSettings().Due(tc.ticket.Rank()).Sub(at); got != tc.due {
			t.Errorf("%v %q is due after %v, want %v", tc.ticket.Kind, tc.ticket.Text, got, tc.due)
		}
	}
}

func TestRulePriority(t *testing.T) {
	urgent := []string{"priority:urgent"}
	d := Decision{Rules: []RuleOutcome{{Labels: []string{"urgent", "priority:", "priority:low"}},
		{Labels: []string{"priority:normal"}}, {Labels: urgent, Exempt: true}, {Labels: urgent, Failure: "trap"}}}
	if got := d.RulePriority(); got != PriorityNormal {
		t.Errorf("got %v, want normal", got)
	}
}

// No text ranks a new account's report as high as an established member's urgent one.
func FuzzReportRank(f *testing.F) {
	f.Add(defaultReasons[3], uint8(0))
	f.Add("\xff|İ dox", uint8(2))
	f.Fuzz(func(t *testing.T, text string, severity uint8) {
		r := ReportFacts{Standing: ReporterNew}.Rank(PolicySeverity(severity), text, time.Time{})
		if r.Priority < PriorityNormal || !(TicketRank{Priority: PriorityUrgent}).Outranks(r) {
			t.Errorf("got %+v", r)
		}
	})
}
