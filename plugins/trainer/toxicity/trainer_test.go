package toxicity_test

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"testing"

	"ticketing/plugins/rules"
	"ticketing/plugins/trainer/toxicity"
)

// lesson adds a few hundred texts: those about rain are bad.
func lesson(t *testing.T, tr *toxicity.Trainer) (ids []int) {
	t.Helper()
	for i := range 600 {
		text, bad := fmt.Sprintf("Walk %c: the sun was out and we liked it", 'a'+i%26), float32(0)
		if i%3 == 0 {
			text, bad = fmt.Sprintf("Walk %c: there was rain and we liked it", 'a'+i%26), 1
		}
		id, err := tr.Add(t.Context(), text,
			toxicity.Labels{bad, toxicity.Unknown, bad, toxicity.Unknown, 0, toxicity.Unknown})
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, id)
	}
	return ids
}

func start(t *testing.T) *toxicity.Trainer {
	t.Helper()
	tr, err := toxicity.New(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := tr.Close(); err != nil {
			t.Error(err)
		}
	})
	return tr
}

// TestSameTextsSameModel: the bytes are the same each time, and on every processor.
func TestSameTextsSameModel(t *testing.T) {
	const want = "258e17f9da602f9d15fdf229911aba34a390357a66c3e73e89f6a1fdf02239b8"
	tr := start(t)
	ids, rounds := lesson(t, tr), 0
	told := func(int) { rounds++ }
	if err := tr.Distil(t.Context(), ids, 2, 3, told); err != nil || rounds != 2*3 {
		t.Fatalf("%d rounds of teachers: %v", rounds, err)
	}
	if err := tr.Learn(t.Context(), ids, 3, told); err != nil || rounds != 3*3 {
		t.Fatalf("%d rounds: %v", rounds, err)
	}
	model, err := tr.Model(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if sum := sha256.Sum256(model); hex.EncodeToString(sum[:]) != want {
		t.Errorf("the model is %x, not %s: if the trainer has changed on purpose, change this too", sum, want)
	}
}

// TestPutAndModelOf: the shipped module has a model, which can be taken out and put back.
func TestPutAndModelOf(t *testing.T) {
	tr := start(t)
	for _, r := range rules.Builtin() {
		model, err := tr.ModelOf(r.Module)
		if r.Name != "toxicity" {
			if err == nil {
				t.Errorf("%s has a model", r.Name)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		other := slices.Clone(model)
		other[len(other)-1]++
		changed, err := tr.Put(r.Module, other)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := tr.ModelOf(changed); err != nil || !slices.Equal(again, other) || slices.Equal(changed, r.Module) {
			t.Errorf("the model is not in the module: %v", err)
		}
		back, err := tr.Put(changed, model)
		if err != nil || !slices.Equal(back, r.Module) {
			t.Errorf("the module does not come back: %v", err)
		}
	}
}
