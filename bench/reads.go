package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/domain"
)

const (
	// threadComments is the number of published comments on the page that the page phase reads.
	threadComments = 50
	// pageConnections keeps the server busy without queueing hundreds of pages.
	pageConnections = 4
	// idleSettle is how long the idle phase waits for the work of earlier phases to finish.
	idleSettle = 3 * time.Second
)

// reads is a phase that repeats one anonymous GET request in a closed loop.
func (b *bencher) reads(ctx context.Context, name string, connections int, head string) (Phase, error) {
	m := b.begin()
	l := &load{connections: connections, until: m.start.Add(b.o.Duration), success: 200}
	l.run(ctx, b.w.hosts, b.w.get(head))
	ph := Phase{Name: name, Connections: connections, Figures: Figures{Seconds: time.Since(m.start).Seconds()}}
	m.end(b, &ph)
	ph.count(l, newRecorder())
	return ph, ctx.Err()
}

// page is a phase that reads a thread's HTML page with gzip, as a visitor who is not signed in.
func (b *bencher) page(ctx context.Context) (Phase, error) {
	post, err := b.writeThread(ctx)
	if err != nil {
		return Phase{}, fmt.Errorf("%s: %w", pageName, err)
	}
	return b.reads(ctx, pageName, min(b.o.Connections, pageConnections),
		"GET /posts/"+post.String()+" HTTP/1.1\r\nAccept: text/html\r\nAccept-Encoding: gzip")
}

// writeThread writes a post, and comments on it until threadComments of them are published.
func (b *bencher) writeThread(ctx context.Context) (domain.ID, error) {
	w := b.w
	if err := w.signIn(ctx); err != nil {
		return domain.ID{}, err
	}
	post, err := w.authors[0].api.CreatePost(ctx, "", "A full page", "A thread whose page the load generator reads.")
	if err != nil {
		return domain.ID{}, err
	}
	base, err := w.awaitDecided(ctx, 0)
	for sent, approved := 0, 0; err == nil && approved < threadComments; {
		if sent > 20*threadComments {
			return post.ID, errors.New("the rules approve too few of the texts to fill a page")
		}
		for range threadComments - approved {
			a := w.authors[sent%len(w.authors)]
			text := b.o.Texts[sent*101%len(b.o.Texts)]
			if _, err := a.api.CreateComment(ctx, "", post.ID, domain.ID{}, text); err != nil {
				return post.ID, err
			}
			sent++
		}
		var now domain.Totals
		now, err = w.awaitDecided(ctx, decidedOf(base)+uint64(sent))
		approved = int(now.Comments["approved"] - base.Comments["approved"])
	}
	return post.ID, err
}

// idle is a phase without requests.
func (b *bencher) idle(ctx context.Context) (Phase, error) {
	pause(ctx, min(idleSettle, b.o.Duration))
	m := b.begin()
	pause(ctx, b.o.Duration)
	ph := Phase{Name: idleName, Figures: Figures{Seconds: time.Since(m.start).Seconds()}}
	m.end(b, &ph)
	return ph, ctx.Err()
}
