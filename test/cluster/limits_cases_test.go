package cluster

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/javascript"
	"ticketing/test/testutil/rulesets"
	"ticketing/test/testutil/testimage"
)

var statedLimits = []statedLimit{
	{"characters in a comment", domain.MaxComment, longComments},
	{"characters in a post", domain.MaxBody, longPosts},
	{"characters in the site rules", domain.MaxSiteText, longSiteRules},
	{"comments in a moved topic", domain.MaxMovedComments, movedTopic},
	{"notes on a ticket", domain.MaxTicketNotes, ticketNotes},
	{"follows", domain.MaxFollows, follows},
	{"bookmarks", domain.MaxBookmarks, bookmarks},
	{"categories", domain.MaxCategories, categories},
	{"sites", domain.MaxSpaces, sites},
	{"API keys", domain.MaxKeys, apiKeys},
	{"invitations", domain.MaxInvitations, invitations},
	{"webhooks", domain.MaxWebhooks, webhooks},
	{"blocked email domains", domain.MaxRefusedDomains, blockedEmailDomains},
	{"items in a batch", 1_000, storedBatch},
	{"conditions", conditions.MaxRules, conditionsInUse},
	{"running rules", domain.MaxRules, runningRules},
	{"bytes in a script", 1 << 20, longScript},
	{"bytes in a list", domain.MaxNamedList, listsInUse(1)},
	{"bytes in the lists of a rule", 16 << 20, listsInUse(5)},
	{"labels for a backtest", domain.MaxLabels, backtestLabels},
	{"bytes in a request with hashes", edge.ImageUploadLimit, hashRequest},
	{"hashes on the server", domain.MaxServerHashes, hashFile},
	{"pixels in a JPEG", domain.MaxImagePixels, photos},
	{"rows in an uploaded import", 300_000, uploadedImport},
	{"bytes in a row of an import", 16 << 20, longImportRow},
}

type job = func(context.Context) error

// ordinaryText returns n characters of ordinary comments in Markdown, which differ for each seed.
func ordinaryText(seed, n int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 3))
	shapes := []string{"%s\n\n", "%s\n\n", "> %s\n\n", "* **Note:** %s\n\n", "```go\nfmt.Println(%q)\n```\n\n"}
	var text []rune
	for len(text) < n {
		text = append(text, []rune(fmt.Sprintf(shapes[r.IntN(len(shapes))], ordinary[r.IntN(len(ordinary))]))...)
	}
	return string(text[:n-1]) + "."
}

var ordinary = rulesets.Comments()

// must ends the benchmark if a step of its preparation fails.
func (s *blog) must(b *testing.B, step job) {
	if err := step(b.Context()); err != nil {
		b.Fatal(err)
	}
}

// postAndComment starts a topic, and waits until the rules have decided about a comment in it.
func (s *blog) postAndComment(ctx context.Context) error {
	post, err := s.operator.CreatePost(ctx, "", "A walk", "Today we went along the river.")
	if err != nil {
		return err
	}
	s.posts = append(s.posts, post.ID)

	comment, err := s.operator.CreateComment(ctx, "", post.ID, domain.ID{}, "We saw two herons.")
	for ; err == nil && comment.Status == domain.Pending; pause() {
		comment, err = s.operator.Comment(ctx, post.ID, comment.ID)
	}
	return err
}

// repeatAndOpen returns a job that calls do with each number below n, and then opens pages as the operator.
func (s *blog) repeatAndOpen(b *testing.B, n int, do func(context.Context, int) error, pages ...string) job {
	operator := openBrowser(b, s.node, operatorEmail)
	return func(ctx context.Context) error {
		if err := concurrently(n, 1, func(i int) error { return do(ctx, i) }); err != nil {
			return err
		}
		for _, page := range pages {
			operator.Get(page).Want(http.StatusOK)
		}
		return nil
	}
}

// errorOf drops a result.
func errorOf[T any](_ T, err error) error { return err }

func longComments(b *testing.B, s *blog, n int) job {
	s.must(b, s.postAndComment)
	return s.repeatAndOpen(b, 200, func(ctx context.Context, i int) error {
		return errorOf(s.operator.CreateComment(ctx, "", s.posts[0], domain.ID{}, ordinaryText(i, n)))
	}, "/posts/"+s.posts[0].String(), "/search?q=the", "/queue", "/decisions")
}

func longPosts(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, 100, func(ctx context.Context, i int) error {
		return errorOf(s.operator.CreatePost(ctx, "", fmt.Sprint("Essay ", i), ordinaryText(i, n)))
	}, "/", "/feed.atom", "/search?q=the", "/queue", "/decisions")
}

func longSiteRules(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, 20, func(ctx context.Context, i int) error {
		return s.changeSite(ctx, client.SiteChange{Rules: new(ordinaryText(i, n))})
	}, "/rules", "/site")
}

func (s *blog) changeSite(ctx context.Context, change client.SiteChange) error {
	site, err := s.operator.Site(ctx)
	if err != nil {
		return err
	}
	return errorOf(s.operator.ChangeSite(ctx, site.Version, change))
}

func movedTopic(b *testing.B, s *blog, n int) job {
	var file importFile
	file.add(client.Row{Type: "post", Key: "long", Title: longTopicTitle, Status: "approved"})
	for i := range n {
		file.add(client.Row{Type: "comment", Key: fmt.Sprint(i), Post: "long", Text: ordinaryText(i, 300),
			Status: "approved"})
	}
	s.must(b, s.command(s.node.Program, "import", "jsonl", file.save(b)))
	s.must(b, s.createSite)
	s.awaitIdle(b)
	s.must(b, func(ctx context.Context) error { return errorOf(s.listPosts(ctx)) })

	return func(ctx context.Context) error { return errorOf(s.operator.MovePost(ctx, s.posts[0], "site")) }
}

func ticketNotes(b *testing.B, s *blog, n int) job {
	ticket, err := s.operator.Ask(b.Context(), "May I announce our concert here?")
	if err != nil {
		b.Fatal(err)
	}
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return errorOf(s.operator.Note(ctx, ticket.ID, ordinaryText(i, domain.MaxTicketText)))
	}, "/queue/"+ticket.ID.String())
}

// importTopics imports n topics without comments into s.posts.
func (s *blog) importTopics(b *testing.B, n int) {
	var file importFile
	for i := range n {
		file.add(client.Row{Type: "post", Key: fmt.Sprint(i), Title: fmt.Sprint("Question ", i),
			Body: ordinaryText(i, 300), Status: "approved"})
	}
	s.must(b, s.command(s.node.Program, "import", "jsonl", file.save(b)))
	s.awaitIdle(b)
	s.must(b, func(ctx context.Context) error { return errorOf(s.listPosts(ctx)) })
}

func follows(b *testing.B, s *blog, n int) job {
	s.importTopics(b, n)
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return errorOf(s.operator.Follow(ctx, s.posts[i]))
	}, "/", "/account/notifications")
}

func bookmarks(b *testing.B, s *blog, n int) job {
	s.importTopics(b, n)
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return s.operator.AddBookmark(ctx, s.posts[i])
	}, "/bookmarks")
}

func categories(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		change := client.CategoryChange{Name: new(fmt.Sprint("Subject ", i)), Description: new("All about it.")}
		return errorOf(s.operator.CreateCategory(ctx, change))
	}, "/", "/categories", "/new", "/admin/categories")
}

func sites(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return errorOf(s.operator.CreateSpace(ctx, fmt.Sprint("site-", i), fmt.Sprint("Site ", i)))
	}, "/", "/categories", "/admin", "/admin/spaces", "/queue")
}

func apiKeys(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return errorOf(s.operator.CreateKey(ctx, client.NewKey{Name: fmt.Sprint("Bot ", i), Scopes: []string{"judge"}}))
	}, "/programs")
}

func invitations(b *testing.B, s *blog, n int) job {
	return s.repeatAndOpen(b, n, func(ctx context.Context, i int) error {
		return errorOf(s.operator.CreateInvitation(ctx, client.NewInvitation{Label: fmt.Sprint("Class ", i)}))
	}, "/invitations")
}

// webhooks have no URL, so they store the events of 2,000 comments for polling.
func webhooks(b *testing.B, s *blog, n int) job {
	s.must(b, s.postAndComment)
	create := s.repeatAndOpen(b, n, func(ctx context.Context, _ int) error {
		return errorOf(s.operator.CreateWebhook(ctx, client.NewWebhook{}))
	}, "/webhooks")
	return inOrder(create, s.commenter(2_000))
}

func inOrder(jobs ...job) job {
	return func(ctx context.Context) error {
		for _, do := range jobs {
			if err := do(ctx); err != nil {
				return err
			}
		}
		return nil
	}
}

func blockedEmailDomains(b *testing.B, s *blog, n int) job {
	domains := rulesets.Domains(n)
	save := s.repeatAndOpen(b, 1, func(ctx context.Context, _ int) error {
		return s.changeSite(ctx, client.SiteChange{RefusedDomains: &domains})
	}, "/site")
	return inOrder(save, s.signIn)
}

// storedBatch sends four batches at once.
func storedBatch(b *testing.B, s *blog, n int) job {
	s.must(b, s.createSite)
	return func(ctx context.Context) error {
		return concurrently(4, 4, func(batch int) error {
			items := make([]client.JudgedText, n)
			for i := range items {
				id := fmt.Sprint(batch*n + i)
				items[i] = client.JudgedText{ID: id, Text: ordinaryText(batch*n+i, 500), Keep: true}
				items[i].Author.ID = id
			}
			return errorOf(s.operator.JudgeMany(ctx, "site", items))
		})
	}
}

func conditionsInUse(b *testing.B, s *blog, n int) job {
	s.must(b, s.createSite)
	save := s.repeatAndOpen(b, 1, func(ctx context.Context, _ int) error {
		return saveConditions(ctx, s.operator, rulesets.Conditions(0, n))
	}, "/moderation/rules")
	return inOrder(save, s.checker(1_000, 4, "site"))
}

// runningRules adds scripts to the default rules. The first script, which compiles the engine, is not measured.
func runningRules(b *testing.B, s *blog, n int) job {
	s.must(b, s.createSite)
	s.must(b, s.scripts(1))
	rules, err := s.operator.Rules(b.Context())
	if err != nil {
		b.Fatal(err)
	}

	add := s.repeatAndOpen(b, max(n-len(rules), 1), func(ctx context.Context, i int) error {
		return s.activateScript(ctx, s.operator, 1+i)
	}, "/plugins")
	return inOrder(add, s.checker(1_000, 4, "site"))
}

// longScript uploads a script that is mostly a table of words and scores.
func longScript(b *testing.B, s *blog, n int) job {
	s.must(b, s.createSite)
	s.must(b, s.scripts(1))
	const end = `}
export default ({ text }) =>
	text.split(" ").some((word) => scores[word] > 5) ? { action: "hold" } : undefined
`
	script := []byte("const scores = {\n")
	for i := 0; len(script) < n-len(end)-100; i++ {
		script = fmt.Appendf(script, "\t%q: %d,\n", rulesets.Word(i), 6+i%4)
	}

	upload := func(ctx context.Context) error {
		module, err := javascript.Build(javascript.Source{
			Project:  domain.ScriptProject{Script: string(script) + end},
			Manifest: []byte(`{"name": "scores", "abi": "ticketing/1"}`),
		})
		if err != nil {
			return err
		}
		version, _, err := s.operator.Upload(ctx, "scores", module)
		if err != nil {
			return err
		}
		return errorOf(s.operator.SetRule(ctx, "scores", "", client.RuleChange{Active: version.Digest.String()}))
	}
	return inOrder(upload, s.checker(1_000, 4, "site"), s.wantAction("I like "+rulesets.Word(7), "hold"))
}

// listsInUse spreads n bytes of domains over some lists, and uses each in a condition.
func listsInUse(lists int) func(*testing.B, *blog, int) job {
	return func(b *testing.B, s *blog, n int) job {
		s.must(b, s.createSite)
		all := rulesets.Domains(n / 12)
		size := 0
		all = slices.DeleteFunc(all, func(entry string) bool {
			size += len(entry) + 1
			return size > n-lists*100
		})

		var steps []job
		var config conditions.Config
		for entries := range slices.Chunk(all, len(all)/lists+1) {
			name := fmt.Sprint("blocked-", len(steps))
			steps = append(steps, func(ctx context.Context) error { return s.saveList(ctx, name, entries) })
			rule := rulesets.LinksIn(name)
			rule.Name = name
			config.Rules = append(config.Rules, rule)
		}

		use := s.repeatAndOpen(b, 1, func(ctx context.Context, _ int) error {
			return saveConditions(ctx, s.operator, config)
		}, "/moderation/lists", "/moderation/lists/blocked-0")
		return inOrder(inOrder(steps...), use, s.wantAction("See https://"+all[len(all)-1], "reject"))
	}
}

func backtestLabels(b *testing.B, s *blog, n int) job {
	s.must(b, s.postAndComment)
	s.must(b, s.commenter(500))
	rule, err := s.operator.Rule(b.Context(), "spam")
	if err != nil {
		b.Fatal(err)
	}
	backtest := client.NewBacktest{Rule: "spam", Digest: rule.Active}
	for i := range n {
		backtest.Labels = append(backtest.Labels, client.Label{Key: fmt.Sprint("comment-", i), Label: "good"})
	}

	return func(ctx context.Context) error {
		started, err := s.operator.StartBacktest(ctx, backtest)
		if err != nil {
			return err
		}
		return s.operator.FollowBacktest(ctx, started.ID, func(client.BacktestProgress) error { return nil })
	}
}

const hashLineBytes = 65

// hashList creates an empty list of image hashes, and returns a file with n random ones.
func (s *blog) hashList(b *testing.B, n int) (file []byte) {
	s.must(b, s.command(s.node.Program, "hash-list", "create", "scams"))
	r := rand.New(rand.NewPCG(2, 5))
	for range n {
		file = fmt.Appendf(file, "%016x%016x%016x%016x\n", r.Uint64(), r.Uint64(), r.Uint64(), r.Uint64())
	}
	return file
}

func (s *blog) uploadSmallPhoto(ctx context.Context) error {
	return errorOf(s.operator.UploadImage(ctx, testimage.PhotoFile(1)))
}

func hashRequest(b *testing.B, s *blog, n int) job {
	change := client.HashChange{File: s.hashList(b, n/hashLineBytes)}
	add := func(ctx context.Context) error { return errorOf(s.operator.ChangeHashes(ctx, "scams", change)) }
	return inOrder(add, s.uploadSmallPhoto)
}

// hashFile runs the command beside the server, in the same memory.
func hashFile(b *testing.B, s *blog, n int) job {
	file := saveFile(b, "hashes.txt", s.hashList(b, n))
	return inOrder(s.command(s.node.Program, "hash-list", "add", "scams", file), s.uploadSmallPhoto)
}

// photos uploads four at once.
func photos(_ *testing.B, s *blog, n int) job {
	side := int(math.Sqrt(float64(n)))
	photo := testimage.JPEG(testimage.Photo(1, side, side))
	return func(ctx context.Context) error {
		return concurrently(4, 4, func(int) error { return errorOf(s.operator.UploadImage(ctx, photo)) })
	}
}

func uploadedImport(b *testing.B, s *blog, n int) job {
	var file bytes.Buffer
	rows := csv.NewWriter(&file) // writes to a buffer do not fail
	_ = rows.Write([]string{"id", "title", "author", "text"})
	const pages, authors = 500, 2_000 // these count toward the limit too, and so does the author of the pages
	for i := range n - pages - authors - 1 {
		text := fmt.Sprintf("%.60s", ordinary[i%len(ordinary)]) // longer ones would exceed the size of an upload
		_ = rows.Write([]string{fmt.Sprint(i), fmt.Sprint("Page ", i%pages), fmt.Sprint("Reader ", i%authors), text})
	}
	rows.Flush()

	return func(ctx context.Context) error {
		id, err := submitForm(b, s.node, "/admin/imports", file.Bytes(), map[string]string{"format": "csv"})
		if err == nil {
			err = s.awaitImport(ctx, domain.ImportReady)
		}
		if err == nil {
			_, err = submitForm(b, s.node, "/admin/imports/"+id, nil, map[string]string{"do": "confirm"})
		}
		if err == nil {
			err = s.awaitImport(ctx, domain.ImportDone)
		}
		return err
	}
}

// awaitImport waits until the newest import has a state or an error.
func (s *blog) awaitImport(ctx context.Context, state domain.ImportState) error {
	for tick := time.Tick(time.Second); ; <-tick {
		imports, err := s.operator.Imports(ctx)
		switch {
		case err != nil:
			return err
		case imports[0].Error != "":
			return errors.New(imports[0].Error)
		case imports[0].State == state:
			return nil
		}
	}
}

// longImportRow imports a comment whose row also has the author's picture.
func longImportRow(b *testing.B, s *blog, n int) job {
	const start = "title,author,text,picture\nA walk,Ann,We saw two herons.,"
	file := saveFile(b, "comments.csv", []byte(start+strings.Repeat("A", n-len(start))+"\n"))
	return s.command(s.node.Program, "import", "csv", file)
}
