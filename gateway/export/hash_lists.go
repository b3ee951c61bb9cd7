package export

import (
	"context"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

// hashesPerRecord keeps a line below 2 MB.
const hashesPerRecord = 25_000

// writeHashLists writes the current hashes of each exported space's own lists. A restricted list is never exported.
func (e *exporter) writeHashLists() error {
	service := e.g.Services.HashLists
	for _, space := range e.spaces {
		slug := slugOf(space)
		lists, err := step(func(ctx context.Context) ([]domain.HashList, error) { return service.HashLists(ctx, slug) })
		for i := 0; err == nil && i < len(lists); i++ {
			if l := &lists[i]; l.Space == slug && !l.Restricted {
				err = e.writeHashList(l)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *exporter) writeHashList(l *domain.HashList) error {
	l.Versions = []domain.HashListVersion{l.HashListVersion}
	hashes, err := step(func(ctx context.Context) ([]domain.ImageHash, error) {
		return e.g.Services.HashLists.Hashes(ctx, l, l.Version)
	})
	for first := true; err == nil && (first || len(hashes) > 0); first = false {
		part := &api.RecordHashes{Description: l.Description, Action: l.Action}
		for _, h := range hashes[:min(len(hashes), hashesPerRecord)] {
			part.Hashes = append(part.Hashes, h.String())
		}
		hashes = hashes[len(part.Hashes):]
		err = e.write(&api.Record{Type: api.RecordHashList, Space: l.Space, Name: l.Name, HashList: part})
	}
	return err
}

// hashList adds hashes to a list, which it creates if necessary. An existing list keeps its settings and its hashes.
func (r *restorer) hashList(rec *api.Record) (result api.RecordResult, err error) {
	if rec.HashList == nil {
		return result, domain.InvalidField("hashList", "The record has no hashList.")
	}
	file, err := hashlist.Parse(strings.NewReader(strings.Join(rec.HashList.Hashes, "\n")), hashlist.Options{})
	if err != nil {
		return result, domain.InvalidField("hashList", "The hashes could not be read: %v.", err)
	} else if err := file.Check("hashList"); err != nil {
		return result, err
	}
	service := r.g.Services.HashLists
	// Creating the list fails if it exists, which another record of the same request may just have caused.
	_, notCreated := service.SaveHashList(r.ctx, domain.SaveHashList{
		Meta:             r.meta(r.at),
		By:               r.by,
		Space:            rec.Space,
		Name:             rec.Name,
		HashListSettings: domain.HashListSettings{Description: rec.HashList.Description, Action: rec.HashList.Action},
	})
	switch l, err := service.HashList(r.ctx, rec.Space, rec.Name); {
	case notCreated != nil && (err != nil || l.Space != rec.Space):
		return result, notCreated
	case err != nil:
		return result, err
	case l.Restricted:
		return result, domain.InvalidField("name", "The list %s is restricted on this server.", l.Name)
	}
	changed, err := service.ChangeHashes(r.ctx, domain.ChangeHashes{
		Meta:    r.meta(r.at),
		By:      r.by,
		Space:   rec.Space,
		Name:    rec.Name,
		Mode:    domain.AddHashes,
		Hashes:  file.Hashes,
		IfMatch: domain.AnyMatch,
	})
	return api.RecordResult{Created: notCreated == nil || changed.Added > 0}, err
}
