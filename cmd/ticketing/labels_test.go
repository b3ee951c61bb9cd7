package main

import (
	"reflect"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/internal/importer/labels"
)

// The files go to the server as the API wants them, and flags that cannot be used together are refused.
func TestReadLabels(t *testing.T) {
	for name, tc := range map[string]struct {
		in    string
		flags labelFlags
		want  []client.Label
		fault string
	}{
		"keys": {in: "label,key\nham,k\nspam,l\n",
			want: []client.Label{{Key: "k", Label: "good"}, {Key: "l", Label: "bad"}}},
		"named": {in: "a,b\nk,1\n", flags: labelFlags{columns: labels.Columns{Key: "a", Label: "b"}},
			want: []client.Label{{Key: "k", Label: "bad"}}},
		"of a data frame": {in: "key,label\n12.0,1E+00\n", want: []client.Label{{Key: "12", Label: "bad"}}},
		"scores": {in: "key,label\nk,0.4\n",
			flags: labelFlags{columns: labels.Columns{Meaning: labels.Meaning{Threshold: 0.4}}},
			want:  []client.Label{{Key: "k", Label: "bad"}}},
		"no column": {in: "text,label\nx,1\n", fault: "the columns are text, label: specify the column with --id, --key or --label"},
		"none":      {in: "key,label\nk,\n", fault: "the files contain no labels"},
		"both":      {in: "", flags: labelFlags{columns: labels.Columns{ID: "a", Key: "b"}}, fault: "cannot be used together"},
	} {
		tc.flags.files = []string{"-"}
		got, err := tc.flags.read(&app{in: strings.NewReader(tc.in)})
		if tc.fault == "" && (err != nil || !reflect.DeepEqual(got, tc.want)) ||
			tc.fault != "" && (err == nil || !strings.Contains(err.Error(), tc.fault)) {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
	if _, err := (&labelFlags{columns: labels.Columns{Label: "x"}}).read(&app{}); err == nil {
		t.Error("a column of no file")
	}
}
