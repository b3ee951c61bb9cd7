package main

import (
	"strings"
	"testing"
)

func TestConfigEdit(t *testing.T) {
	const config = `{"hold":50,"match":[{"label":"abuse","words":["a"]},{"label":"ads","words":["b"]}]}`
	for _, tc := range []struct {
		edit configEdit
		want string // the config, or the fault
	}{
		{configEdit{}, config},
		{configEdit{set: []string{"hold=30", "note=two words"}, words: []string{"c", "ads:d"}},
			`{"hold":30,"match":[{"label":"abuse","words":["a","c"]},{"label":"ads","words":["b","d"]}],"note":"two words"}`},
		{configEdit{set: []string{"hold"}}, "expected NAME=VALUE"},
		{configEdit{set: []string{"hold.more=1"}}, "not a JSON object"},
		{configEdit{words: []string{"none:d"}}, `no list "none"`},
	} {
		got, err := tc.edit.apply([]byte(config))
		if err == nil && string(got) != tc.want || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%+v: %s, %v", tc.edit, got, err)
		}
	}
}

// Who writes a pattern among the words of a config hears once that it is none.
func TestPatternsAmongWords(t *testing.T) {
	server(t)
	const config = `{"match":[{"label":"abuse","words":["plain*","a*b","/bad.*/"]}]}`
	for _, tc := range []struct{ args, want string }{
		{"activate blocklist v1 --config " + config,
			"abuse, a*b: * is a wildcard only at the start or end of a word; here it is matched literally\n" +
				"abuse, /bad.*/: this entry is matched literally, not as a regular expression\n"},
		{"activate blocklist v1 --add-word one|other",
			"abuse, one|other: | is matched literally; enter one word per line\n"},
	} {
		code, _, errs := command(t, "", append([]string{"plugin"}, strings.Fields(tc.args)...)...)
		if code != 0 || !strings.Contains(errs, tc.want) || strings.Count(errs, "abuse, ") != strings.Count(tc.want, "\n") {
			t.Errorf("%s: exit code %d, %s", tc.args, code, errs)
		}
	}
}
