// Package benchsite generates a site's accounts, threads and Markdown comments as import rows, for benchmarks and for
// tests of the cost of requests. The same parameters always give the same rows.
package benchsite

import (
	"fmt"
	"math/rand/v2"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

const (
	// Origin is the site whose pages embed the threads.
	Origin = "https://blog.example"
	// PageComments is the number of comments that fill a thread's page.
	PageComments = 50
)

// A Site generates rows. Authors and threads are numbered, and a thread with a higher number is newer.
type Site struct {
	Texts   []string    // the plain texts that comments are made from; must not be empty
	Authors []domain.ID // the accounts that importing [Users] has created
}

// Handle returns an author's handle, which the server derives from the name.
func Handle(author int) string { return fmt.Sprintf("reader%d", author) }

// PageURL returns the address of the page that embeds a thread.
func PageURL(thread int) string { return fmt.Sprintf("%s/articles/%d", Origin, thread) }

// Marker returns a text that is in each comment of a thread, and in no other thread. A serial number follows it, so no
// two comments can share a cache entry.
func Marker(thread int) string { return fmt.Sprintf("(note %d-", thread) }

// Users returns the rows of n authors with consecutive numbers.
func Users(first, n int) []api.Row {
	rows := make([]api.Row, n)
	for i := range rows {
		handle := Handle(first + i)
		rows[i] = api.Row{Type: "user", Key: handle, Name: handle}
	}
	return rows
}

// Thread returns the row of a published post, followed by those of its comments. Two of five comments are replies, and
// one of ten quotes its parent. All threads have the same shape, so their pages need the same database operations.
func (s Site) Thread(number, comments int) []api.Row {
	random := rand.New(rand.NewPCG(1, uint64(number)))
	text := func() string { return s.Texts[random.IntN(len(s.Texts))] }
	author := func(i int) domain.ID { return s.Authors[(number*comments+i)%len(s.Authors)] }

	post := api.Row{
		Type:      "post",
		Key:       fmt.Sprint("thread-", number),
		AuthorID:  author(0),
		Link:      PageURL(number),
		Title:     fmt.Sprint("Article ", number),
		Body:      text(),
		Format:    "markdown",
		Status:    "approved",
		Truncate:  true,
		CreatedAt: time.Date(2020, 1, 1, 0, number, 0, 0, time.UTC),
	}
	rows := []api.Row{post}

	previous := ""
	for i := range comments {
		plain := text()
		row := api.Row{
			Type:      "comment",
			Key:       fmt.Sprint(post.Key, "-", i),
			Post:      post.Key,
			AuthorID:  author(i),
			Format:    "markdown",
			Status:    "approved",
			Truncate:  true,
			CreatedAt: post.CreatedAt.Add(time.Duration(i+1) * time.Second),
		}
		row.Text = fmt.Sprintf("%s%d) %s%s", Marker(number), i, plain, markup(number, i))
		if i%5 >= 3 {
			row.Parent = rows[i].Key
		}
		if i%10 == 3 {
			row.Text = quote(previous) + row.Text
		}

		rows = append(rows, row)
		previous = plain
	}
	return rows
}
