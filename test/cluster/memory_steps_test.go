package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/rulesets"
)

const commentsPerThread = 50

// writeSite writes an import file with ordinary comments in Markdown, and an author for every ten of them.
func writeSite(tb testing.TB, comments int) (path string) {
	texts := rulesets.Comments()
	var file importFile
	authors := max(comments/10, 1)
	for i := range authors {
		file.add(client.Row{Type: "user", Key: fmt.Sprint(i), Name: fmt.Sprint("Reader ", i)})
	}

	for i := range comments {
		post := fmt.Sprint(i / commentsPerThread)
		at := time.Date(2020, 1, 1, 0, i, 0, 0, time.UTC)
		if i%commentsPerThread == 0 {
			file.add(client.Row{Type: "post", Key: post, Author: "0", Title: "Question " + post, Status: "approved",
				CreatedAt: at})
		}

		comment := client.Row{Type: "comment", Key: fmt.Sprint(i), Post: post, Author: fmt.Sprint(i % authors),
			Text: fmt.Sprint(texts[i%len(texts)], " ", i), Format: "markdown", Status: "approved",
			CreatedAt: at}
		if i%5 == 1 {
			comment.Parent = fmt.Sprint(i - 1)
		}
		file.add(comment)
	}
	return file.save(tb)
}

// An importFile collects rows as JSON Lines.
type importFile struct{ bytes.Buffer }

func (f *importFile) add(r client.Row) { _ = json.NewEncoder(f).Encode(r) } // cannot fail

func (f *importFile) save(tb testing.TB) (path string) { return saveFile(tb, "site.jsonl", f.Bytes()) }

// saveFile writes a temporary file.
func saveFile(tb testing.TB, name string, content []byte) (path string) {
	path = filepath.Join(tb.TempDir(), name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		tb.Fatal(err)
	}
	return path
}

// command returns a step that runs a command line as the operator.
func (s *blog) command(program string, args ...string) func(context.Context) error {
	return func(ctx context.Context) error {
		cmd := exec.CommandContext(ctx, program, args...)
		cmd.Env = append(os.Environ(), "TICKETING_URL="+s.node.URL, "TICKETING_EMAIL="+operatorEmail,
			"TICKETING_PASSWORD="+operatorPassword)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%w: %s", err, tail(string(out), 10))
		}
		return nil
	}
}

// importer returns a step that imports a site, and waits until all of its comments are visible.
func (s *blog) importer(tb testing.TB, program string, comments int) func(context.Context) error {
	runImport := s.command(program, "import", "jsonl", writeSite(tb, comments))
	return func(ctx context.Context) error {
		if err := runImport(ctx); err != nil {
			return err
		}

		tick := time.Tick(time.Second)
		for {
			visible, err := s.listPosts(ctx)
			if err != nil || visible >= comments {
				return err
			}
			<-tick
		}
	}
}

// listPosts reads the whole feed into s.posts, and returns the number of comments.
func (s *blog) listPosts(ctx context.Context) (comments int, _ error) {
	s.posts = nil
	page := client.Page{Limit: domain.MaxLimit}
	for {
		feed, err := s.operator.Feed(ctx, page)
		for _, post := range feed.Items {
			s.posts = append(s.posts, post.ID)
			comments += post.CommentCount
		}
		if err != nil || feed.Next == "" {
			return comments, err
		}
		page.Cursor = feed.Next
	}
}

// crawl reads the page of each thread as a visitor. Like a crawler, it retries after a response with Retry-After.
func (s *blog) crawl(ctx context.Context) error {
	return concurrently(len(s.posts), 2, func(i int) error {
		for {
			retry, err := readPage(ctx, s.node.URL+"/posts/"+s.posts[i].String())
			if !retry {
				return err
			}
			<-time.After(time.Second)
		}
	})
}

func readPage(ctx context.Context, url string) (retry bool, _ error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false, err
	}

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false, err
	}
	defer response.Body.Close()

	if response.StatusCode != http.StatusOK {
		return response.Header.Get("Retry-After") != "", fmt.Errorf("%s: %s", url, response.Status)
	}

	_, err = io.Copy(io.Discard, response.Body)
	return false, err
}

// commenter returns a step that spreads new comments over the threads.
func (s *blog) commenter(comments int) func(context.Context) error {
	return func(ctx context.Context) error {
		return concurrently(comments, 4, func(i int) error {
			text := fmt.Sprintf("We saw %d herons near milestone %x.", i, i*i)
			_, err := s.operator.CreateComment(ctx, "", s.posts[i%len(s.posts)], domain.ID{}, text)
			return err
		})
	}
}

// removeAsSpam removes one comment in each of up to 260 threads, so that there are decisions to train on.
func (s *blog) removeAsSpam(ctx context.Context) error {
	return concurrently(min(len(s.posts), 260), 4, func(i int) error {
		thread, err := s.operator.Thread(ctx, s.posts[i], client.Page{Limit: 1})
		if err != nil {
			return err
		}

		_, err = s.operator.RemoveComment(ctx, s.posts[i], thread.Comments[0].ID, "*", "This is spam.")
		return err
	})
}

func (s *blog) train(ctx context.Context) error {
	result, err := s.operator.TrainPolicy(ctx, "spam")
	if err == nil && result.Version == "" {
		return errors.New("no model was trained: " + string(result.Outcome))
	}
	return err
}
