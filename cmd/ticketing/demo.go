package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/importer/upload"
)

// decideTimeout is how long the demo waits if moderation makes no progress.
const decideTimeout = 60 * time.Second

const trainingNotice = `The spam rule was trained on the four embedded files, so its results on them are much better than
on a real site. For error rates on unseen comments, see docs/reference/scorecard.md.`

func (a *app) demo() *cobra.Command {
	var dir string
	var asJSON bool
	c := &cobra.Command{
		Use:   "demo [FILE…]",
		Short: "Moderate labeled YouTube comments and report precision and recall",
		Args:  between(0, -1),
		Long: `Start a server in this process, import comment files from the YouTube Spam Collection, and wait
until the rules have evaluated every comment. The command then compares the decisions with the
labels in the CLASS column. A rejected or held comment counts as caught.

Without arguments, the demo uses four files that are embedded in the binary.

` + trainingNotice + "\n\n" + data.Credit,
	}
	c.Flags().StringVar(&dir, "data", "", "data directory to keep after the demo (default: a temporary directory)")
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, files []string) (err error) {
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop)
		comments := commentFiles{files, a.eachFile}
		if len(files) == 0 {
			if comments, err = samples(); err != nil {
				return err
			}
			fmt.Fprintf(a.err, "comments: %s\n", data.Credit)
		}
		return a.runDemo(ctx, comments, dir, asJSON)
	}
	return c
}

func (a *app) runDemo(ctx context.Context, files commentFiles, dir string, asJSON bool) (err error) {
	videos, err := readVideos(files)
	if err != nil {
		return err
	}
	l, err := a.openLocal(ctx, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.close()) }()
	s, err := a.importAndScore(ctx, l.api, videos)
	if err != nil {
		return err
	}
	if asJSON {
		fmt.Fprintln(a.err, trainingNotice)
		return a.json(s)
	}
	if err := a.printScores(s, len(videos)); err != nil {
		return err
	}
	fmt.Fprintf(a.out, "\n%s\n", trainingNotice)
	if dir != "" {
		fmt.Fprintf(a.out, "\nTo browse the results: ticketing serve --dev --data %s\n", dir)
	}
	return nil
}

// importAndScore imports the videos, waits for the decisions, and compares them with the labels.
func (a *app) importAndScore(ctx context.Context, api *client.Client, videos []upload.Video) (*scores, error) {
	start := time.Now()
	im, sum, err := upload.Videos(ctx, api, videos, a.importProgress)
	if err != nil {
		return nil, err
	}
	for _, f := range sum.Faults {
		fmt.Fprintf(a.err, "%s:%d: %s\n", f.File, f.Line, display.Printable(f.Error))
	}
	if err := a.waitForDecisions(ctx, api, uint64(im.Items())); err != nil {
		return nil, err
	}
	took := time.Since(start).Seconds()
	s, err := a.compare(ctx, api, im, videos)
	if err == nil {
		s.New = sum.Comments.New
		s.complete(took)
	}
	return s, err
}

// waitForDecisions waits until no post or comment is pending, and at least want of them are decided.
func (a *app) waitForDecisions(ctx context.Context, api *client.Client, want uint64) error {
	bar := a.progress(int64(want), "moderating", "items")
	defer bar.done()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	last := uint64(0)
	moved := time.Now()
	for {
		t, err := api.Stats(ctx)
		if err != nil {
			return err
		}
		pending := uint64(0)
		done := uint64(0)
		for _, by := range []map[string]uint64{t.Posts, t.Comments} {
			pending += by["pending"]
			done += by["approved"] + by["rejected"] + by["held"]
		}
		bar.set(int(min(done, want)))
		if pending == 0 && done >= want {
			return nil
		}
		if done != last {
			last = done
			moved = time.Now()
		}
		if time.Since(moved) > decideTimeout {
			return fmt.Errorf("moderation has stalled (posts and comments still pending: %d)", pending)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}

// compare fetches the decisions and scores them against the labels.
func (a *app) compare(ctx context.Context, api *client.Client, im *upload.Uploader, videos []upload.Video) (*scores, error) {
	s := newScores()
	total := 0
	for _, v := range videos {
		total += len(v.Rows)
	}
	bar := a.progress(int64(total), "comparing", "comments")
	defer bar.done()
	for _, v := range videos {
		for _, r := range v.Rows {
			bar.add(1)
			id, ok := im.CommentID(r)
			if !ok {
				continue // a bad row
			}
			found, err := api.Decisions(ctx, id)
			if err != nil {
				return nil, err
			}
			d, ok := automatic(found)
			if !ok {
				return nil, fmt.Errorf("comment %s has no automatic decision", id)
			}
			s.add(r.Spam, d)
		}
	}
	return s, nil
}

// automatic returns the rules' decision about the first revision.
func automatic(all []domain.Decision) (domain.Decision, bool) {
	for _, d := range all {
		if !d.ByPerson() && d.Rev == 1 {
			return d, true
		}
	}
	return domain.Decision{}, false
}
