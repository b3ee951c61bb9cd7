package edge

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
)

// fixedSanctions returns the same result for every account.
type fixedSanctions struct {
	domain.SanctionQuery
	active []domain.Sanction
	err    error
}

func (s fixedSanctions) AccountSanctions(context.Context, domain.ID, time.Time) ([]domain.Sanction, error) {
	return s.active, s.err
}

// linkRecorder collects the links that the gateway stores.
type linkRecorder struct {
	domain.AuthorLinkService
	links []domain.AuthorLink
}

func (r *linkRecorder) RecordLinks(_ context.Context, authors []domain.AuthorLinks) error {
	for _, a := range authors {
		r.links = append(r.links, a.Links...)
	}
	return nil
}

func TestMailboxLinkIsKeptIfTheAccountMayBeBanned(t *testing.T) {
	for _, tc := range []struct {
		name      string
		sanctions fixedSanctions
		wantLinks int
	}{
		{"no sanction", fixedSanctions{}, 0},
		{"banned", fixedSanctions{active: []domain.Sanction{{Kind: domain.SanctionBan}}}, 1},
		{"failed read", fixedSanctions{err: errors.New("disk failure")}, 1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var log strings.Builder
			var stored linkRecorder
			g := newEdge(Config{Dev: true})
			g.Log = slog.New(slog.NewTextHandler(&log, nil))
			g.Services = Services{SanctionLists: tc.sanctions, AuthorLinks: &stored}

			synctest.Test(t, func(t *testing.T) {
				c := &Call{Edge: g, At: time.Now(), ctx: t.Context()}
				c.KeepMailboxLink(domain.NewID(0, c.At, 1), "ada@example.org")
			})

			if len(stored.links) != tc.wantLinks {
				t.Errorf("stored %d links, want %d", len(stored.links), tc.wantLinks)
			}
			if err := tc.sanctions.err; err != nil && !strings.Contains(log.String(), err.Error()) {
				t.Errorf("the log does not mention the failure: %q", log.String())
			}
		})
	}
}
