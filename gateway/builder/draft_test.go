package builder

import (
	"net/url"
	"testing"

	"ticketing/gateway/conditionform"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

func FuzzParseDraft(f *testing.F) {
	f.Add("c0-mode=all&c0-child=1&c0-child=2&c1-field=author.ageHours&c1-number=NaN&c2-mode=none&do=group:2&name=a")
	f.Add("c0-mode=any&c0-child=0")
	f.Add("c0-mode=notAll&c0-child=7&c7-field=score.x&c7-number=3&do=remove:0&name=a&then=allow&exempt=a")
	f.Fuzz(func(t *testing.T, query string) {
		form, _ := url.ParseQuery(query)
		d, err := parseDraft(form)
		if err != nil {
			return
		}
		d.When.Edit(form.Get("do"))
		keys := map[int]bool{}
		d.When.Walk(func(c *conditionform.Condition) {
			if keys[c.Key] {
				t.Fatalf("two conditions have the key %d", c.Key)
			}
			keys[c.Key] = true
		})
		set := &ruleSet{&web.BuilderRules{Config: &conditions.Config{}}}
		if d.apply(set, nil) != nil {
			return
		}
		if config, err := set.Marshal(); err != nil {
			t.Fatal(err)
		} else if _, err := conditions.Decode(config); err != nil && len(query) < 1<<16 {
			t.Fatalf("a saved draft cannot be read again: %v\n%s", err, config)
		}
	})
}
