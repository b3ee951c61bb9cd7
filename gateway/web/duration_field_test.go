package web

import (
	"net/url"
	"testing"
	"time"

	"ticketing/gateway/edge"
)

func TestDurationField(t *testing.T) {
	send := func(number, unit string, base time.Duration) (int, bool) {
		return SentDuration(&edge.Form{Values: url.Values{"d": {number}, "d.unit": {unit}}}, "d", base).Count()
	}
	for _, base := range []time.Duration{time.Minute, time.Hour} {
		for count := range 5000 {
			d := DurationOf("d", count, base)
			if got, ok := send(d.Number, d.Unit, base); !ok || got != count {
				t.Fatalf("%d × %v is shown as %s %s, and read as %d", count, base, d.Number, d.Unit, got)
			}
		}
	}
	if d := DurationOf("d", 4320, time.Minute); d.Number != "3" || d.Unit != "days" {
		t.Errorf("4320 minutes are shown as %s %s", d.Number, d.Unit)
	}
	if got, ok := send(" 48 ", "", time.Hour); !ok || got != 48 {
		t.Errorf("48 without a unit is read as %d hours", got)
	}
	for _, bad := range [][2]string{{"", "days"}, {"1.5", "days"}, {"1", "weeks"}, {"60", "minutes"}, {"99999999999", "days"}} {
		if got, ok := send(bad[0], bad[1], time.Hour); ok {
			t.Errorf("%q is read as %d hours", bad, got)
		}
	}
}
