package ticketing

// Action is what a decision comes to.
func (d *Decision) Action() Action {
	switch d.Status {
	case Approved:
		for i := range d.Rules {
			if o := &d.Rules[i]; !o.Abstain && o.Action == ActionFlag {
				return ActionFlag
			}
		}
		return ActionAllow
	case Rejected:
		return ActionReject
	}
	return ActionHold // also what no rule has judged, when a person's word is taken back
}

// Labels are what rules call a text, each with the highest score that one gave it.
func (d *Decision) Labels() (all []Scored) {
	for i := range d.Rules {
		o := &d.Rules[i]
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
