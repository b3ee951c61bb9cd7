package control_test

import (
	"testing"
	"time"

	"ticketing/actors/control"
)

func TestEmailResultReplacesOneFromTheFuture(t *testing.T) {
	c, _ := open(t)
	ahead := time.Now().AddDate(1, 0, 0)
	for _, result := range []control.EmailRecord{{At: ahead, SentAt: ahead}, {At: time.Now(), Error: "refused"}} {
		must(t, c.UpdateHealth(t.Context(), control.HealthRecord{Email: result}))
	}

	if got := c.Health().Email; got.Error == "" || !got.SentAt.IsZero() {
		t.Errorf("%+v", got)
	}
}

func TestTimesOfAnnouncementsAreStored(t *testing.T) {
	c, _ := open(t)
	announced := control.Announcements{Version: 1, DeliveredAt: map[string]time.Time{"disk": time.Now()}}
	must(t, c.UpdateHealth(t.Context(), control.HealthRecord{Announced: announced}))

	if got := c.Health().Announced; got.Version != 1 || len(got.DeliveredAt) != 1 {
		t.Errorf("%+v", got)
	}
}
