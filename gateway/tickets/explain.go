package tickets

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// readTimeline finds the reasons that the cause does not cover, and the notes that a moderator should not miss.
func (v *reviewView) readTimeline() {
	for _, e := range v.Timeline {
		switch e.Kind {
		case domain.EntryOpened, domain.EntryJoined:
			if e.Text != "" && (e.Kind == domain.EntryJoined || v.Cause.IsZero()) {
				v.Reasons = append(v.Reasons, e)
			}
		case domain.EntryNote, domain.EntryMessage, domain.EntryEscalated:
			v.HasNotes = v.HasNotes || v.Ticket.Item != domain.KindBio || e.Text != v.Cause.Text
		}
	}
}

// sayOnce blanks the reasons that the review page would repeat. A hold's reason is in the ticket, its timeline, the
// decision and the rule's outcome; the page keeps the first.
func (v *reviewView) sayOnce() {
	said := map[string]bool{v.Cause.Text: true}
	once := func(reason *string) {
		if said[*reason] {
			*reason = ""
		}
		said[*reason] = true
	}
	for i := range v.Timeline {
		if e := &v.Timeline[i]; e.Kind == domain.EntryOpened && v.Kind == domain.TicketHeld {
			e.Text = "" // shown above the decision
		}
	}
	v.Decisions = slices.Clone(v.Decisions)
	for i := range v.Decisions {
		d := &v.Decisions[i]
		once(&d.Reason)
		d.Rules = slices.Clone(d.Rules)
		for k := range d.Rules {
			if o := &d.Rules[k]; !said[o.Detail] {
				o.Detail = o.Message()
			}
			once(&d.Rules[k].Detail)
		}
	}
}

// labelView is a rule's label as a moderator reads it.
type labelView struct {
	Name    string
	Percent int // 0 if the rule gives no scores
}

// labelNames are the display names of the toxicity rule's labels.
var labelNames = map[string]string{
	"toxicity":                    "Toxicity",
	"severe_toxicity":             "Severe toxicity",
	"insult":                      "Insult",
	"profanity":                   "Profanity",
	"threat":                      "Threat",
	"identity_attack":             "Identity attack",
	conditions.PremoderationLabel: "Pre-moderation",
}

// Labels returns the labels that a rule was sure of or acted on, the highest score first.
func (*reviewView) Labels(o domain.RuleOutcome) (all []labelView) {
	sure := o.Sure()
	for i, label := range o.Labels {
		view := labelView{Name: cmp.Or(labelNames[label], strings.ReplaceAll(label, "_", " "))}
		decisive := false
		if len(o.LabelScores) == len(o.Labels) {
			view.Percent = int(o.LabelScores[i]) * 100 / domain.FullScore
			decisive = o.Action >= domain.ActionFlag && o.LabelScores[i] >= o.Score
		}
		if decisive || slices.Contains(sure, label) {
			all = append(all, view)
		}
	}
	slices.SortStableFunc(all, func(a, b labelView) int { return b.Percent - a.Percent })
	return all
}
