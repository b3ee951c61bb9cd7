package gateway

import (
	"context"
	"io"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	goclient "ticketing/client"
	"ticketing/domain"
)

func (m *memorySpaces) MarkExported(context.Context, string, time.Time) error { return nil }

func (m *memorySpaces) DeleteSpace(_ context.Context, c domain.DeleteSpace) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.all = slices.DeleteFunc(m.all, func(s domain.Space) bool { return s.Slug == c.Slug })
	return nil
}

// emptyExports has no comments, likes or further users. Package export tests with real nodes.
type emptyExports struct {
	domain.ExportQuery
}

func (emptyExports) AwaitCurrent(context.Context) error                         { return nil }
func (emptyExports) AllUsers(context.Context, domain.ID) ([]domain.User, error) { return nil, nil }

func (emptyExports) AllPosts(domain.ID) ([]domain.Post, error)         { return nil, nil }
func (emptyExports) AllSanctions(domain.ID) ([]domain.Sanction, error) { return nil, nil }

func (emptyExports) AllComments(context.Context, domain.ID, *domain.Comment) ([]domain.Comment, error) {
	return nil, nil
}

func (emptyExports) ThreadLikes(context.Context, domain.ID, domain.Page) (domain.LikePage, error) {
	return domain.LikePage{}, nil
}

func (emptyExports) UserLikes(context.Context, domain.ID, domain.Page) (domain.LikePage, error) {
	return domain.LikePage{}, nil
}

func (emptyExports) LikedItems(context.Context, domain.ID, domain.ID) (map[domain.ID]bool, error) {
	return nil, nil
}

// useExport exports a space, imports a record and deletes the space.
func (p *goProgram) useExport() {
	p.t.Helper()
	_, err := p.CreateSpace(p.ctx, "archive", "Archive")
	p.ok(err)
	stream, err := p.ExportContent(p.ctx, goclient.ExportOptions{Space: "archive"})
	p.ok(err)
	defer stream.Close()
	if lines, err := io.ReadAll(stream); err != nil || !strings.Contains(string(lines), `"type":"end"`) {
		p.t.Errorf("the export is incomplete: %s, %v", lines, err)
	}
	results, err := p.ImportRecords(p.ctx, domain.ID{}, []api.Record{{Type: api.RecordComment}})
	if p.ok(err); results[0].Error == "" {
		p.t.Error("a comment without a post was imported")
	}
	p.ok(p.DeleteSpace(p.ctx, "archive"))
}

func TestDeletingASpaceNeedsConfirmation(t *testing.T) {
	t.Parallel()
	const page, form = "/spaces/blog/settings/export", "application/x-www-form-urlencoded"
	op := newSite(t).signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/spaces", `{"slug":"blog","name":"Blog"}`).want(201)
	op.do("DELETE", "/api/spaces/blog?confirm=other", "").want(400)
	shown := string(op.do("GET", page, "").want(200).Body)
	if strings.Count(shown, "does not contain Moderation API items") != 2 {
		t.Errorf("the export and the confirmation must both say what an export omits: %s", shown)
	}
	refused := op.do("POST", page, url.Values{"confirm": {"blgo"}}.Encode(), "Content-Type", form)
	if refused.Status < 400 || !strings.Contains(string(refused.Body), `value="blgo"`) {
		t.Errorf("%d %s", refused.Status, refused.Body)
	}
	op.do("GET", "/api/spaces/blog", "").want(200)
	op.do("POST", page, "confirm=Blog", "Content-Type", form).want(200) // after the redirect
	op.do("GET", "/api/spaces/blog", "").want(404)
}
