package rules_test

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// textCases have a leaf each. The texts in fixed match from cluster format 7 on, and those in spared only before it.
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

// An upgrade changes how rules read a text, and the decisions from before it still replay.
func TestConditionsReadTextAsPeopleDo(t *testing.T) {
	format := domain.Format6
	source := hosttest.NewSource(rules.Named("conditions").Module)
	h := ruleHost{host.New(source, host.Options{Format: func() int { return format }})}
	t.Cleanup(h.Close)
	for leaf, tc := range textCases {
		format = domain.Format6
		rule := builtinRule("conditions", fmt.Sprintf(`{"rules": [{"name": "r", "when": {"field": %s}}]}`, leaf))
		j := h.open(t, rule)
		for _, stage := range []struct {
			format  int
			matches []string
		}{{domain.Format6, tc.spared}, {domain.Format7, tc.fixed}} {
			for _, text := range slices.Concat(tc.fixed, tc.spared, tc.match, tc.pass) {
				format = stage.format
				o := j.Judge(newItem(text), nil).Outcomes[0]
				if want := slices.Contains(slices.Concat(stage.matches, tc.match), text); o.Catches() != want ||
					o.Failure != "" {
					t.Errorf("format %d: %s on %q: %v %s", format, leaf, text, o.Action, o.Failure)
				}
				format = domain.Format7
				if r, err := h.Replay(t.Context(), newItem(text), o, rule.Config, nil); err != nil || !r.SameFuel {
					t.Errorf("replay of %s on %q: %v, %s", leaf, text, err, r.Note)
				}
			}
		}
	}
}
