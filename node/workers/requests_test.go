package workers

import "testing"

func TestReleasedRequestsAreForgotten(t *testing.T) {
	var r Requests
	first, releaseFirst := r.Register(t.Context(), "key")
	second, releaseSecond := r.Supersede(t.Context(), "key")
	if releaseFirst(); !Canceled(first) || second.Err() != nil {
		t.Errorf("the superseded request has the error %v, and its successor %v", first.Err(), second.Err())
	}
	releaseSecond()
	for _, key := range r.running.Range {
		t.Errorf("the key %q remains", key)
	}
}
