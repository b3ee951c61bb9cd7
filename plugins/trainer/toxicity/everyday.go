package main

import (
	"context"
	"fmt"
	"strings"

	"ticketing/plugins/trainer"
)

const (
	corrections = 4  // rounds
	firm        = 30 // see [trainer.Trainer.Resume]
)

// everyday returns harmless sentences about addresses, made from frames. In the data most short texts with that word
// are threats ("… I know your address"), and a model that has only those takes the word itself for one.
func everyday() (all []example) {
	for _, frame := range []string{
		"%s is 12 Mill Road.", "%s is 40 High Street.", "%s is on the envelope.", "%s has changed.", "Is this %s?",
		"The parcel went to %s.", "Please check %s.", "There is a typo in %s.", "%s is missing.", "I wrote to %s.",
	} {
		for _, owner := range []string{"my", "your", "his", "her", "our", "their", "the"} {
			for _, thing := range []string{"address", "new address", "street address"} {
				all = append(all, example{text: fmt.Sprintf(frame, owner+" "+thing)})
			}
		}
	}
	return all
}

// correct goes on from a model with those sentences, beside the examples that have the word, so that threats stay
// threats. It returns the model, and the module with it.
func correct(ctx context.Context, model, module []byte, learnt, compared []example) ([]byte, []byte, error) {
	t, err := trainer.New(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer t.Close()
	if err := t.Resume(ctx, model, firm); err != nil {
		return nil, nil, err
	}
	var ids []int
	for _, e := range append(everyday(), learnt...) {
		if !strings.Contains(e.text, "address") {
			continue
		}
		id, err := t.Add(ctx, e.text, e.labels)
		if err != nil {
			return nil, nil, err
		}
		ids = append(ids, id)
	}
	if err := t.Learn(ctx, ids, corrections, func(int) {}); err != nil {
		return nil, nil, err
	}
	return finish(ctx, t, module, len(ids), compared)
}
