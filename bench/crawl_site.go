package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/benchsite"
)

const (
	// importRows is the most rows that the server accepts in one request.
	importRows = 1000
	// importProgressEvery is the time between two lines of progress.
	importProgressEvery = 3 * time.Second
)

// crawlSize returns the number of threads that the crawl needs, and of authors. The first of each is for warming up.
func (o Options) crawlSize() int {
	if !o.selects(phaseCrawl) {
		return 0
	}
	return o.Threads + 1
}

// importSite imports the site for the crawl, unless the fixture has it. After an interruption, the server skips the
// rows that it has.
func (b *bencher) importSite(ctx context.Context) error {
	size := b.o.crawlSize()
	if len(b.fx.Threads) >= size {
		return nil
	}

	fmt.Fprintf(b.o.Log, "importing %s with %d comments each\n", plural(size, "thread"), benchsite.PageComments)
	_, err := b.w.operator.SetEmbedSettings(ctx, domain.EmbedSettings{Origins: []string{benchsite.Origin}, Listed: true})
	if err != nil {
		return err
	}

	site := benchsite.Site{Texts: b.o.Texts}
	for rows := range slices.Chunk(benchsite.Users(0, size), importRows) {
		authors, err := b.importRows(ctx, rows)
		if err != nil {
			return err
		}
		site.Authors = append(site.Authors, authors...)
	}

	var threads []domain.ID
	logged := time.Now()
	for len(threads) < size {
		var rows []client.Row
		for n := len(threads); n < size && len(rows)+benchsite.PageComments < importRows; n++ {
			rows = append(rows, site.Thread(n, benchsite.PageComments)...)
		}
		posts, err := b.importRows(ctx, rows)
		if err != nil {
			return err
		}

		threads = append(threads, posts...)
		if time.Since(logged) >= importProgressEvery {
			fmt.Fprintf(b.o.Log, "  %d of %d threads\n", len(threads), size)
			logged = time.Now()
		}
	}

	b.fx.Threads = threads
	_, err = b.w.awaitDecided(ctx, uint64(size*benchsite.PageComments))
	return err
}

// importRows returns the IDs of the users and posts among the rows. It fails if the server refuses any row.
func (b *bencher) importRows(ctx context.Context, rows []client.Row) (ids []domain.ID, _ error) {
	results, err := b.w.operator.Import(ctx, rows)
	if err != nil {
		return nil, fmt.Errorf("importing: %w", err)
	}

	for i, result := range results {
		if result.Error != "" {
			return nil, fmt.Errorf("importing %s: %s", rows[i].Key, result.Error)
		}
		if rows[i].Type != "comment" {
			ids = append(ids, result.ID)
		}
	}
	return ids, nil
}
