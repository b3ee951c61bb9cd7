package rules_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// What cannot be meant is refused with a reason: nobody could be held if texts were rejected with fewer points.
func TestSpamRefusesWhatCannotBeMeant(t *testing.T) {
	spam := rules.Builtin()[1]
	h := host.New(hosttest.NewSource(spam.Module), host.Options{})
	t.Cleanup(h.Close)
	open := func(config string) error {
		j, err := h.Open(t.Context(), domain.RuleSet{Generation: 1, Rules: []domain.Rule{
			{Name: spam.Name, Active: domain.DigestOf(spam.Module), Version: "v1", Trusted: true, Config: []byte(config)},
		}})
		if err == nil {
			j.Close()
		}
		return err
	}
	if err := open(`{"hold": 95, "reject": 90}`); err == nil || !strings.Contains(err.Error(), "hold must not be higher than reject") {
		t.Errorf("%v", err)
	}
	if err := open(`{"hold": 90, "reject": 90}`); err != nil {
		t.Error(err)
	}
}
