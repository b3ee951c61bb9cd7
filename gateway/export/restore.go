package export

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// restorer imports the records of one request.
type restorer struct {
	g   *Handlers
	ctx context.Context
	at  time.Time
	by  domain.Principal

	importID domain.ID // zero if the records cannot be undone

	users lookup[domain.User]
	posts lookup[domain.Post]
}

// lookup reads each ID once, however many goroutines ask for it.
type lookup[T any] struct {
	read    func(context.Context, domain.ID) (T, error)
	results sync.Map
}

func (l *lookup[T]) get(ctx context.Context, id domain.ID) (T, error) {
	once, _ := l.results.LoadOrStore(id, sync.OnceValues(func() (T, error) { return l.read(ctx, id) }))
	return once.(func() (T, error))()
}

// ImportRecords stores records of an export. It never changes existing content, so a request can be repeated. Records
// refer to users and posts of earlier requests, by the IDs in their results. A reply may share a request with its
// parent.
func (g *Handlers) ImportRecords(c *edge.Call) error {
	var in api.RecordBatch
	if err := cmp.Or(c.JSON(&in), c.Needs(domain.Format6)); err != nil {
		return err
	}
	if len(in.Records) > api.MaxRecords {
		return domain.InvalidField("records", "A request can have at most %d records.", api.MaxRecords)
	}
	r := &restorer{g: g, ctx: c.Context(), at: c.At, by: c.Who.Principal(), importID: in.Import}
	r.users.read, r.posts.read = g.Services.Users.User, g.Services.Posts.Post
	if err := r.checkImport(); err != nil {
		return err
	}
	results, created := make([]api.RecordResult, len(in.Records)), map[string]int{}
	var failed error
	for i, err := range r.storeAll(in.Records, results) {
		switch kind := domain.KindOf(err); {
		case err == nil && results[i].Created:
			created[in.Records[i].Type]++
		case err == nil:
		case kind == domain.Invalid || kind == domain.NotFound || kind == domain.Conflict:
			results[i] = api.RecordResult{Error: edge.Sentence(err)}
		default: // not the record's fault, so the client repeats the request
			failed = err
		}
	}
	g.Audit(c, slog.LevelInfo, "records imported", c.Who.User, slog.Any("created", created))
	if err := cmp.Or(failed, r.count(created)); err != nil {
		return domain.Wrap("export.ImportRecords", err)
	}
	return c.Reply(200, api.List[api.RecordResult]{Items: results})
}

func (r *restorer) checkImport() error {
	if r.importID.IsZero() {
		return nil
	}
	record, err := r.g.Services.Imports.Import(r.ctx, r.importID)
	closed := err == nil && (record.State != domain.ImportRunning || record.Size > 0)
	if closed || domain.KindOf(err) == domain.NotFound {
		return domain.InvalidField("import", "The import does not exist, or no longer accepts records.")
	}
	return err
}

// count adds what was created to the recorded import, even if the request has run out of time.
func (r *restorer) count(created map[string]int) error {
	if r.importID.IsZero() {
		return nil
	}
	_, err := step(func(ctx context.Context) (domain.Import, error) {
		return r.g.Services.Imports.ChangeImport(ctx, domain.ChangeImport{ID: r.importID, Action: domain.ImportCount,
			Counts: domain.ImportCounts{Users: created[api.RecordUser], Posts: created[api.RecordPost],
				Comments: created[api.RecordComment]}})
	})
	return err
}

// storeAll stores records concurrently. A reply waits for its parent, which has started before it.
func (r *restorer) storeAll(records []api.Record, results []api.RecordResult) []error {
	done, parents := make([]chan struct{}, len(records)), make([]chan struct{}, len(records))
	byID := map[domain.ID]chan struct{}{}
	for i := range records {
		done[i], parents[i] = make(chan struct{}), byID[records[i].Parent]
		if !records[i].ID.IsZero() {
			byID[records[i].ID] = done[i]
		}
	}
	return r.g.SideBySide(len(records), func(i int) (err error) {
		defer close(done[i])
		if parents[i] != nil {
			<-parents[i]
		}
		results[i], err = r.store(&records[i])
		return err
	})
}

func (r *restorer) store(rec *api.Record) (result api.RecordResult, err error) {
	if err := normalizeTimes(rec, r.at); err != nil {
		return result, err
	}
	switch rec.Type {
	case api.RecordUser:
		return r.user(rec)
	case api.RecordPost:
		return r.post(rec)
	case api.RecordSpace:
		result.Created, err = r.space(rec)
	case api.RecordMember:
		result.Created, err = r.member(rec)
	case api.RecordComment:
		result.Created, err = r.inThread(rec, r.comment)
	case api.RecordLike:
		result.Created, err = r.inThread(rec, r.like)
	case api.RecordPage:
		result.Created, err = r.inThread(rec, r.page)
	case api.RecordMerge:
		result.Created, err = r.inThread(rec, r.merge)
	default:
		err = domain.InvalidField("type", "Records of type %.40q cannot be imported.", rec.Type)
	}
	return result, err
}

// meta identifies a command that takes effect as of a time in the past, or now if that is zero.
func (r *restorer) meta(at time.Time) domain.Meta {
	if at.IsZero() || at.After(r.at) {
		at = r.at
	}
	return domain.Meta{ID: domain.NewCommandID(r.at, edge.Entropy()), At: at, Fresh: true}
}

// space creates a space. An existing space keeps its settings, but gets the embed settings if it has none.
func (r *restorer) space(rec *api.Record) (created bool, err error) {
	services := &r.g.Services
	if rec.Space == domain.FirstSpace {
		if rec.Embed != nil && r.g.EmbedSettings(nil).IsZero() {
			_, err = services.Site.ChangeSite(r.ctx,
				domain.ChangeSite{Meta: r.meta(r.at), By: r.by, Embed: rec.Embed, IfMatch: domain.AnyMatch})
		}
		return false, err
	}
	space, err := services.Spaces.Space(r.ctx, rec.Space)
	if created = domain.KindOf(err) == domain.NotFound; created {
		space = domain.Space{Slug: rec.Space, Name: cmp.Or(rec.Name, rec.Space), Link: rec.URL, Public: rec.Public,
			AutoLockDays: rec.AutoLockDays}
		space, err = services.Spaces.CreateSpace(r.ctx, domain.CreateSpace{Meta: r.meta(r.at), By: r.by, Space: space})
	}
	if err == nil && rec.Embed != nil && space.Embed.IsZero() {
		_, err = services.Spaces.ChangeSpace(r.ctx,
			domain.ChangeSpace{Meta: r.meta(r.at), By: r.by, Slug: rec.Space, Embed: rec.Embed})
	}
	return created, err
}

// member adds a user to a space. An existing member keeps their role, and the default space has no members.
func (r *restorer) member(rec *api.Record) (created bool, err error) {
	roles, err := domain.ParseSpaceRole(rec.Role)
	if err != nil || rec.Space == domain.FirstSpace {
		return false, err
	}
	if u, err := r.users.get(r.ctx, rec.User); err != nil || u.Removed {
		return false, err
	}
	if have, err := r.g.Services.Spaces.RolesOf(r.ctx, rec.User); err != nil || have[rec.Space] != 0 {
		return false, err
	}
	_, err = r.g.Services.Spaces.SetMembership(r.ctx,
		domain.SetMembership{Meta: r.meta(rec.CreatedAt), By: r.by, Space: rec.Space, User: rec.User, Roles: roles})
	return err == nil, err
}
