package domain

import (
	"slices"
	"strings"
)

// A Verdict is the summary of a decision that the Moderation API returns for external content.
type Verdict struct {
	Decision   ID         `cbor:"1,keyasint"`
	Action     Action     `cbor:"2,keyasint"`
	Reason     string     `cbor:"3,keyasint,omitempty"`
	Labels     []Scored   `cbor:"4,keyasint,omitempty"`
	Objectors  []Objector `cbor:"5,keyasint,omitempty"`
	Human      bool       `cbor:"6,keyasint,omitempty"` // a moderator decided, not the rules
	Superseded bool       `cbor:"7,keyasint,omitempty"` // a newer revision of the item is stored
	// Sanction is the mute or ban that caused the rejection.
	Sanction ID `cbor:"150,keyasint,omitzero"`
	// Conflict means that there is no decision, because the revision is stored with other content. Reason explains
	// that, and Action is ActionHold, so that a reader which ignores this field does not publish the text.
	Conflict bool `cbor:"8,keyasint,omitempty"`
	// Author and Subject are set if the verdict may quote the content, so that an erasure finds stored replies.
	Author  ID `cbor:"170,keyasint,omitzero"`
	Subject ID `cbor:"171,keyasint,omitzero"`
	// ModelCheck is set if the verdict of a stateless check still needs the local model.
	ModelCheck *ModelCheck `cbor:"180,keyasint,omitempty"`
	// ModelResult replaces ModelCheck once the model was asked. See [ModelAnswer.Result].
	ModelResult string `cbor:"-"`
	// Trial means that Action is the incumbent's. The verdict then says nothing about what the rules found.
	Trial bool `cbor:"210,keyasint,omitempty"`
	// Messages are what rules tell the author of published content.
	Messages []string `cbor:"710,keyasint,omitempty"`
}

// AddLabels adds labels to the verdict. A label that it already has keeps the higher score.
func (v *Verdict) AddLabels(labels []Scored) {
	v.Labels = slices.Clone(v.Labels)
	for _, l := range labels {
		v.Labels = withLabel(v.Labels, l.Name, l.Score)
	}
}

// An Objector is a rule that flagged, held or rejected a text.
type Objector struct {
	Rule   string `cbor:"1,keyasint"`
	Config Digest `cbor:"2,keyasint"` // the digest of the rule's configuration
	// Quote is the rule's reason if that has quotation marks, which may enclose words of the text.
	Quote string `cbor:"19,keyasint,omitempty"`
}

// Verdict summarizes the decision for the Moderation API.
func (d *Decision) Verdict() Verdict {
	if d.InTrial() {
		return Verdict{Decision: d.ID, Action: d.Trial.Incumbent, Trial: true}
	}

	v := Verdict{
		Decision: d.ID,
		Action:   d.action(),
		Reason:   d.Reason,
		Labels:   d.labels(),
		Human:    !d.Automated(),
		Sanction: d.Sanction,
	}
	for i := range d.Rules {
		if o := &d.Rules[i]; !o.Exempt && o.Action >= ActionFlag {
			objector := Objector{Rule: o.Rule, Config: o.Config}
			if strings.Contains(o.Detail, `"`) {
				objector.Quote = o.Detail
			}
			v.Objectors = append(v.Objectors, objector)
		}
	}

	if d.Status == Approved {
		v.Messages = MessageTexts(d.SentMessages())
	}
	if v.Reason != "" || len(v.Objectors) > 0 || len(v.Messages) > 0 {
		v.Author = d.Author
		v.Subject = d.Subject
	}
	return v
}

// action returns the action that corresponds to the decision's status.
func (d *Decision) action() Action {
	switch d.Status {
	case Approved:
		for i := range d.Rules {
			if o := &d.Rules[i]; o.Effect() == ActionFlag {
				return ActionFlag
			}
		}
		return ActionAllow
	case Rejected:
		return ActionReject
	}
	return ActionHold // includes an item that is pending again after an undo
}

// labels merges the labels of all outcomes that are not exempt, keeping the highest score of each.
func (d *Decision) labels() (all []Scored) {
	for i := range d.Rules {
		o := &d.Rules[i]
		if o.Exempt {
			continue
		}
		all = slices.Grow(all, len(o.Labels))
		for j, name := range o.Labels {
			score := uint16(FullScore)
			if len(o.LabelScores) == len(o.Labels) {
				score = o.LabelScores[j]
			}
			all = withLabel(all, name, score)
		}
	}
	return all
}

func withLabel(all []Scored, name string, score uint16) []Scored {
	for i := range all {
		if all[i].Name == name {
			all[i].Score = max(all[i].Score, score)
			return all
		}
	}
	return append(all, Scored{Name: name, Score: score})
}
