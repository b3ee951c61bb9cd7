package bench

import (
	"context"
	"errors"
	"time"

	"ticketing/client"
)

// modelPatience bounds the wait for the local model, and the phase on a CPU that is too slow for all texts.
const modelPatience = 5 * time.Minute

// model sends each text once as a stateless check. Every author is new, so the local model reads all of them.
func (b *bencher) model(ctx context.Context) ([]Phase, error) {
	if err := b.awaitModel(ctx); err != nil {
		return nil, err
	}
	check := apiLoad{name: "local model"}
	l := &load{connections: 1, enough: int64(len(b.o.Texts)), until: time.Now().Add(modelPatience)}
	ph, err := b.callAPI(ctx, check, l, b.judgeRequests(check))
	return []Phase{b.logged(ph)}, err
}

func (b *bencher) awaitModel(ctx context.Context) error {
	for end := time.Now().Add(modelPatience); time.Now().Before(end); pause(ctx, 100*time.Millisecond) {
		v, err := b.w.operator.Judge(ctx, b.api.space,
			client.JudgedText{ID: "probe", Text: greetings[0], Author: client.Writer{ID: randomName()}})
		if err != nil || v.ModelResult != "" {
			return err
		}
	}
	return errors.New("the server does not use the local model")
}
