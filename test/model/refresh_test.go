package model

import (
	"net/http"
	"testing"
	"time"
)

func TestPeopleOutliveTheirAccessTokens(t *testing.T) {
	t.Parallel()
	f := attempt(t, func(w *world) {
		w.start(w.withEmail)
		w.populate()
		w.ahead.Add(int64(time.Hour))
		for _, p := range w.people {
			if r := w.get(p, "/api/embed/thread?space=blog&url="+blogOrigin); r.Status == http.StatusUnauthorized {
				t.Errorf("%s gets %s", p.name, r.Body)
			}
		}
	})
	if f != nil {
		t.Error(f)
	}
}
