package domain

import "testing"

func TestOrigins(t *testing.T) {
	id, answer := ID{1}, &ModelAnswer{}
	predicates := []func(*Decision) bool{(*Decision).ByPerson, (*Decision).Automated, (*Decision).Ordered,
		(*Decision).HumanLabel, (*Decision).AboutAuthor, (*Decision).Sweeping, (*Decision).Prevails}
	const letters = "PAOHUSV" // one for each predicate
	for _, tc := range []struct {
		name   string
		want   string
		origin Origin
		d      Decision
	}{
		{"rules", "-A-----", OriginRules, Decision{}},
		{"raid hold", "-A-----", OriginRules, Decision{Raid: true, Ticket: id}},
		{"model", "-A-----", OriginModel, Decision{Model: answer}},
		{"recall", "-A-----", OriginRecall, Decision{Recall: id, Model: answer}},
		{"mute", "-A--US-", OriginSanction, Decision{Sanction: id}},
		{"moderator", "P-OH--V", OriginModerator, Decision{By: id, Ticket: id}},
		{"caller", "P-OH--V", OriginCaller, Decision{By: id, Caller: true}},
		{"later copy of a raid", "PA-H--V", OriginRaid, Decision{By: id, Basis: DecisionBasis{Unseen: true}}},
		{"ban", "PAO-USV", OriginBan, Decision{By: id, Sanction: id}},
		{"bulk action", "PAO--S-", OriginBulk, Decision{By: id, Basis: DecisionBasis{Bulk: true}}},
	} {
		got := []byte(letters)
		for i, holds := range predicates {
			if !holds(&tc.d) {
				got[i] = '-'
			}
		}
		if tc.d.Origin() != tc.origin || string(got) != tc.want {
			t.Errorf("%s: origin %d with %s, want %d with %s", tc.name, tc.d.Origin(), got, tc.origin, tc.want)
		}
	}
}
