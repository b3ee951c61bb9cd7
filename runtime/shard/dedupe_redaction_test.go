package shard

import (
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

func TestRepliesWithDeletedDataGoAfterHalfADay(t *testing.T) {
	w := indexWorld{world: start(t, vfs.NewMem(), nil, func() Spec {
		spec := erasable()
		spec.HasDeletedData = func(_ *View, reply EncodedReply) bool {
			var count int
			return reply.As(&count) && count%2 == 0
		}
		return spec
	}, tally(nil))}

	var requests []*Request
	for i := range maxRedactionChecks + 10 {
		c := w.set(1, "text")
		c.Meta.ID = domain.KeyCommandID(domain.ID{1}, "POST /notes", fmt.Sprint(i))
		requests = append(requests, &Request{Code: opSet, Cmd: c})
		w.ask("notes", opSet, c)
	}

	for _, step := range []struct {
		wait    time.Duration
		refused int
	}{{11 * time.Hour, 0}, {2 * time.Hour, len(requests) / 2}, {time.Hour, len(requests) / 2}} {
		w.now.Add(step.wait.Milliseconds())
		w.together(&Request{Cmd: &tidyUp{}}, &Request{Cmd: &tidyUp{}}, &Request{Code: opSet, Cmd: w.set(2, "text")})

		refused := 0
		for i, r := range requests {
			reply := w.ask("notes", opSet, r.Cmd)
			if domain.KindOf(reply.Err) == domain.Reused && i%2 == 1 {
				refused++
			} else if reply.Value != i+1 {
				t.Fatalf("retry %d got %v, %v", i+1, reply.Value, reply.Err)
			}
		}
		if refused != step.refused {
			t.Errorf("after another %v, %d retries were refused, want %d", step.wait, refused, step.refused)
		}
	}

	if got := w.count("notes", 1); got != len(requests) {
		t.Errorf("%d commands took effect, want %d", got, len(requests))
	}
}
