package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/client"
)

// modelTimeout bounds the wait for the local model, and the phase on a CPU that is too slow for all texts.
const modelTimeout = 5 * time.Minute

// modelProgress is the interval between progress lines.
const modelProgress = 5 * time.Second

// model sends each text once as a stateless check. Every author is new, so the local model reads all of them.
func (b *bencher) model(ctx context.Context) ([]Phase, error) {
	if err := b.awaitModel(ctx); err != nil {
		return nil, err
	}
	check := apiLoad{name: "local model"}
	l := &load{connections: 1, maxAccepted: int64(len(b.o.Texts)), until: time.Now().Add(modelTimeout)}
	request := b.judgeRequests(check)
	logged := time.Now()
	ph, err := b.callAPI(ctx, check, l, func(to []byte, worker, n int) []byte {
		if time.Since(logged) >= modelProgress {
			fmt.Fprintf(b.o.Log, "  %d of %d comments\n", l.accepted.Load(), l.maxAccepted)
			logged = time.Now()
		}
		return request(to, worker, n)
	})
	if err != nil {
		return nil, err
	}
	return []Phase{b.logged(ph)}, nil
}

func (b *bencher) awaitModel(ctx context.Context) error {
	for end := time.Now().Add(modelTimeout); time.Now().Before(end); pause(ctx, 100*time.Millisecond) {
		v, err := b.w.operator.Judge(ctx, b.api.space,
			client.JudgedText{ID: "probe", Text: greetings[0], Author: client.Writer{ID: randomName()}})
		if err != nil || v.ModelResult != "" {
			return err
		}
	}
	return errors.New("the server does not use the local model")
}
