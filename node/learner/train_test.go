package learner

import (
	"runtime"
	"testing"
	"weak"

	"ticketing/domain"
)

func TestEmbeddingExpiryDoesNotRetainTheLearner(t *testing.T) {
	l := New(Options{})
	embed := l.embeddings.around(func(*domain.Item) ([]byte, error) { return []byte{1}, nil }, func() error { return nil })
	if _, err := embed(&domain.Item{Text: "hello"}); err != nil {
		t.Fatal(err)
	}
	ref := weak.Make(l)

	runtime.GC()
	if ref.Value() != nil {
		t.Error("an unused learner is still reachable")
	}
}
