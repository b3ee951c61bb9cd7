package domain

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestParseTags(t *testing.T) {
	for _, tc := range []struct {
		in   string
		want Tags
		kind Kind
	}{
		{" Bug  Report ,#help,,bug_report", "bug-report help", OK},
		{"C++,C#,Über,हिन्दी", "c++ c# über हिन्दी", OK},
		{"a,b,c,d,e,f,g,h,a", "a b c d e f g h", OK},
		{"a,b,c,d,e,f,g,h,i", "", Invalid},
		{strings.Repeat("é", MaxTag+1), "", Invalid},
		{"Node.js,.NET,v1.2,help.", "node.js .net v1.2 help", OK},
		{"il·lusió,ශ්\u200dරී,コーヒー・紅茶,l’été,བོད་ཡིག", "il·lusió ශ්\u200dරී コーヒー・紅茶 l'été བོད་ཡིག", OK},
		{"help,he\u200dlp,sci–fi", "help sci-fi", OK},
		{"#red #dark blue,c# jobs", "red dark-blue c#-jobs", OK},
		{"ΟΔΟΣ,οδος,Straße,STRASSE", "οδος straße", OK},
		{"..a", "", Invalid},
		{"a/b", "", Invalid},
		{"<b>", "", Invalid},
		{"a\x00b", "", Invalid},
		{"\u3164", "", Invalid}, // an invisible letter
	} {
		got, err := ParseTags(strings.Split(tc.in, ",")...)
		if got != tc.want || KindOf(err) != tc.kind || got.Check() != nil {
			t.Errorf("%q: got %q, %v; want %q", tc.in, got, err, tc.want)
		}
	}
	if Tags("Help").Check() == nil {
		t.Error("Check accepts tags that cannot be stored")
	}
	if err := Tags("οδοσ οδος straße strasse red-#blue").Check(); err != nil {
		t.Errorf("Check refuses tags of an earlier release: %v", err)
	}
}

func FuzzParseTags(f *testing.F) {
	for _, seed := range []string{"#a #b c", ".NET.", "ΟΔΟΣ-Σ", "a\u200d\u0301.\u200d", "-#a", "ασ\u200dα", "a.-."} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, name string) {
		tags, err := ParseTags(name)
		if again, _ := ParseTags(tags.List()...); err == nil && (again != tags || tags.Check() != nil) {
			t.Errorf("%q becomes %q and then %q: %v", name, tags, again, tags.Check())
		}
	})
}

func TestTagsFromLabels(t *testing.T) {
	outcomes := []RuleOutcome{
		{Labels: []string{"spam", "tag:Needs Triage", "tag:<b>", "tag:a"}},
		{Labels: []string{"tag:exempt"}, Exempt: true},
		{Labels: []string{"tag:unsure"}, LabelScores: []uint16{100}},
	}
	for have, want := range map[Tags]Tags{
		"":                "needs-triage a",
		"a b":             "b needs-triage a",
		"1 2 3 4 5 6 7 8": "1 2 3 4 5 6 needs-triage a",
	} {
		if got := have.WithLabels(outcomes); got != want || got.WithLabels(outcomes) != want {
			t.Errorf("%q: got %q, want %q", have, got, want)
		}
	}
}

func TestTagsInJSON(t *testing.T) {
	var back Tags
	data, _ := json.Marshal(Tags("c++ help"))
	if err := json.Unmarshal(data, &back); err != nil || string(data) != `["c++","help"]` || back != "c++ help" {
		t.Errorf("%s, %q, %v", data, back, err)
	}
}
