package rules_test

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/internal/text/words"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// textCases have a leaf each. The texts in fixed match from words.V4 on, and those in spared only before it.
var textCases = map[string]struct{ fixed, spared, match, pass []string }{
	`"text", "op": "matches", "value": "(?m)^buy$"`: {fixed: []string{"a\r\nbuy\r\nb", "a\rbuy\rb"},
		match: []string{"a\nbuy\nb"}, pass: []string{"a\r\nbuy it"}},
	`"text", "op": "matches", "value": ["^thanks$", "^ {4}code", "\\s{3}$", "a\\r\\nb"]`: {
		fixed: []string{"thanks\n", " thanks\r\n", "thanks\u00a0"},
		match: []string{"thanks", "    code", "x \n\n", "a\r\nb"}, pass: []string{"thanks\nagain", "code", "a\nb"}},
	`"content", "op": "matches", "value": "[^.]$"`: {spared: []string{"Done.\n"}, match: []string{"Done"}},
	`"text", "op": "matches", "value": "\\n{3}"`:   {fixed: []string{"a\r\n\r\n\r\nb"}, pass: []string{"a\r\n\r\nb"}},
	`"links.domain", "op": "outsideDomains", "value": "ours.example"`: {
		spared: []string{"logger.info('x')", "using System.Net;", "add System.IO to it", "import scipy.io as sio",
			"x\n  import okhttp.net.*;", "from tf.io import gfile", "I like ASP.NET", "$user.info", "my_log.info",
			"n = user.info;", "cfg.org = 1", "a.info[0]", "run `deploy.pl` first", "```\nmsgs.de\n```",
			"f().data.info"},
		match: []string{"see spam.net", "(spam.info)", "spam.net; more", "I am using spam.net; it works",
			"spam.com(new)",
			"`spam.com`", "`https://spam.io`", "`www.spam.io`", "`spam.io/x`", "`a` spam.net `b`", "a ` spam.net",
			"```\nx\n```\nspam.net", "import spam.net today", "spam.info (new)", "system.de", "well...spam.net"}},
	`"links.count", "op": "gte", "value": 2`: {
		spared: []string{"[https://a.example/x](https://a.example/x)", "[**a.com/x**](<https://www.a.com/x/> \"t\")",
			"[see a.com/lo… here](http://a.com/long)", `<a href="https://a.com/x">a.com/x</a>`},
		match: []string{"[a.com](https://b.com)", "[a.com/x](https://a.com/y)", "a.com [b](http://a.com)",
			"a.com a.com",
			"[a.com](http://a.com) [a.com](http://a.com)", "[a.com](http://a.com.evil.example)",
			`<a href="https://a.com">x</a> a.com`}},
}

// Rules read a text as people do, and a decision from before words.V4 replays with the reading of its time.
func TestConditionsReadTextAsPeopleDo(t *testing.T) {
	h := ruleHost{host.New(hosttest.NewSource(rules.Named("conditions").Module), host.Options{})}
	t.Cleanup(h.Close)
	for leaf, tc := range textCases {
		rule := builtinRule("conditions", fmt.Sprintf(`{"rules": [{"name": "r", "when": {"field": %s}}]}`, leaf))
		j := h.open(t, rule)
		for _, text := range slices.Concat(tc.fixed, tc.spared, tc.match, tc.pass) {
			o := j.Judge(newItem(text), nil).Outcomes[0]
			if o.Catches() != slices.Contains(slices.Concat(tc.fixed, tc.match), text) || o.Failure != "" {
				t.Errorf("%s on %q: %v %s", leaf, text, o.Action, o.Failure)
			}
			if r, err := h.Replay(t.Context(), newItem(text), o, rule.Config, nil); err != nil || !r.SameFuel {
				t.Errorf("replay of %s on %q: %v, %s", leaf, text, err, r.Note)
			}

			for v, matches := range map[words.Version][]string{words.V3: tc.spared, words.V4: tc.fixed} {
				o.Words = uint8(v)
				r, err := h.Replay(t.Context(), newItem(text), o, rule.Config, nil)
				want := slices.Contains(slices.Concat(matches, tc.match), text)
				if err != nil || r.Now.Catches() != want || r.Now.Failure != "" {
					t.Errorf("version %d: %s on %q: %v %s, %v", v, leaf, text, r.Now.Action, r.Now.Failure, err)
				}
			}
		}
	}
}
