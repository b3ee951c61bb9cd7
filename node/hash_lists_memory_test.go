package node

import (
	"encoding/binary"
	"log/slog"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/hashlists"
)

func TestHashListsStayWithinTheMemoryLimit(t *testing.T) {
	t.Parallel()
	s := newImageSite(t, vfs.NewMem())
	ctx, by := t.Context(), domain.Principal{ID: s.users[0].ID, Roles: domain.RoleOperator}
	var log strings.Builder
	within := func(limit int64) *hashlists.Service {
		return hashlists.New(s.control, Memory{Limit: limit}.maxHashLists(),
			slog.New(slog.NewTextHandler(&log, nil)))
	}
	lists, hashes := within(64<<20), make([]domain.ImageHash, 50_000) // 8 MiB for the lists
	for i := range hashes {
		for word := range 4 {
			binary.BigEndian.PutUint64(hashes[i].Value[8*word:], s.random.Uint64())
		}
	}
	change := func(lists *hashlists.Service, name string, mode domain.HashMode, hashes []domain.ImageHash) error {
		_, _ = lists.SaveHashList(ctx, domain.SaveHashList{Meta: s.meta(), By: by, Name: name})
		return second(lists.ChangeHashes(ctx, domain.ChangeHashes{Meta: s.meta(), By: by, Name: name, Mode: mode,
			Hashes: hashes, IfMatch: domain.AnyMatch}))
	}
	s.must(change(lists, "first", domain.AddHashes, hashes[:40_000]))
	for _, name := range []string{"first", "second"} {
		for _, mode := range []domain.HashMode{domain.AddHashes, domain.ReplaceHashes} {
			if err := change(lists, name, mode, hashes); err == nil || !strings.Contains(err.Error(), "memory limit") {
				t.Errorf("%s in %s: %v", mode, name, err)
			}
		}
	}

	s.must(change(within(0), "second", domain.AddHashes, hashes))
	images := []domain.Image{{PDQ: hashes[len(hashes)-1].Value, Quality: 100, SHA256: domain.Digest{1}}}
	s.must(lists.MatchImages(ctx, "", images))
	if len(images[0].Matches) != 1 || !strings.Contains(log.String(), "exceed their share") {
		t.Errorf("lists above the limit: matches %v, log %q", images[0].Matches, log.String())
	}
	s.must(lists.BlockImage(ctx, domain.BlockImage{Meta: s.meta(), By: by, Action: domain.ID{1}, Image: images[0]}))
	s.must(change(lists, "second", domain.RemoveHashes, hashes[:10]))
}
