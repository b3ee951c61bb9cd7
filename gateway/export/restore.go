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
	dryRun   bool

	users     lookup[domain.ID, domain.User]
	origins   lookup[domain.ID, domain.AccountOrigin]
	posts     lookup[domain.ID, domain.Post]
	sanctions lookup[domain.ID, domain.Sanction]
	spaces    lookup[string, domain.Space]

	categorySlugs lookup[string, string] // by name
}

// lookup reads each key once, however many goroutines ask for it.
type lookup[K comparable, T any] struct {
	read    func(context.Context, K) (T, error)
	results sync.Map
}

func (l *lookup[K, T]) get(ctx context.Context, key K) (T, error) {
	once, _ := l.results.LoadOrStore(key, sync.OnceValues(func() (T, error) { return l.read(ctx, key) }))
	return once.(func() (T, error))()
}

func (g *Handlers) newRestorer(c *edge.Call, in *api.RecordBatch) *restorer {
	r := &restorer{
		g:        g,
		ctx:      c.Context(),
		at:       c.At,
		by:       c.Caller.Principal(),
		importID: in.Import,
		dryRun:   in.DryRun,
	}
	r.users.read = g.Services.Users.User
	r.posts.read = g.Services.Posts.Post
	r.spaces.read = r.readSpace
	r.categorySlugs.read = r.g.ImportedCategorySlug
	r.origins.read = g.Services.AccountRestorer.AccountOrigin
	r.sanctions.read = g.Services.Sanctions.Sanction
	return r
}

// ImportRecords stores records of an export. A request can be repeated. Records refer to users and posts of earlier
// requests, by the IDs in their results. A reply may share a request with its parent.
func (g *Handlers) ImportRecords(c *edge.Call) error {
	var in api.RecordBatch
	if err := c.JSON(&in); err != nil {
		return err
	}
	if len(in.Records) > api.MaxRecords {
		return domain.InvalidField("records", "A request can have at most %d records.", api.MaxRecords)
	}
	r := g.newRestorer(c, &in)
	if err := r.checkImport(); err != nil {
		return err
	}
	results := make([]api.RecordResult, len(in.Records))
	created := map[string]int{}
	var failed error
	for i, err := range r.storeAll(in.Records, results) {
		switch kind := domain.KindOf(err); {
		case err == nil && results[i].Created && !r.dryRun:
			created[in.Records[i].Type]++
		case err == nil:
		case kind == domain.Invalid || kind == domain.NotFound || kind == domain.Conflict:
			results[i] = api.RecordResult{Error: edge.Sentence(err)}
		default: // not the record's fault, so the client repeats the request
			failed = err
		}
	}
	if !r.dryRun {
		g.Audit(c, slog.LevelInfo, "records imported", c.Caller.User, slog.Any("created", created))
	}

	// Count even if a record failed: when the client retries, the records that were stored are no longer new.
	countErr := r.count(created)
	if err := cmp.Or(failed, countErr); err != nil {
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
		return r.g.Services.Imports.ChangeImport(ctx, domain.ChangeImport{
			ID:     r.importID,
			Action: domain.ImportCount,
			Counts: domain.ImportCounts{
				Users:    created[api.RecordUser],
				Posts:    created[api.RecordPost],
				Comments: created[api.RecordComment],
			},
		})
	})
	return err
}

// storeAll stores records concurrently. A reply waits for its parent, which has started before it.
func (r *restorer) storeAll(records []api.Record, results []api.RecordResult) []error {
	done := make([]chan struct{}, len(records))
	parents := make([]chan struct{}, len(records))
	byID := map[domain.ID]chan struct{}{}
	for i := range records {
		done[i] = make(chan struct{})
		parents[i] = byID[records[i].Parent]
		if !records[i].ID.IsZero() {
			byID[records[i].ID] = done[i]
		}
	}
	return r.g.RunConcurrently(len(records), func(i int) (err error) {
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
	if r.dryRun {
		return r.preview(rec)
	}
	switch rec.Type {
	case api.RecordUser:
		return r.user(rec)
	case api.RecordDeletedUser:
		return r.deletedUser(rec)
	case api.RecordPost:
		return r.post(rec)
	case api.RecordDeletedPost:
		return r.deletedPost(rec)
	case api.RecordComment:
		return r.comment(rec)
	case api.RecordMember:
		return r.member(rec)
	case api.RecordAuthorNote:
		return r.authorNote(rec)
	case api.RecordAuthorLabel:
		return r.authorLabel(rec)
	case api.RecordPolicies:
		return r.policies(rec)
	case api.RecordEnd:
		return r.endOfSpace(rec)
	case api.RecordHashList:
		return r.hashList(rec)
	case api.RecordSanction:
		return r.sanction(rec)
	case api.RecordStrike:
		return r.strike(rec)
	case api.RecordPreferences:
		return r.preferences(rec)
	case api.RecordSpace:
		result, err = r.spaceWithPrivacy(rec)
		if err == nil {
			err = r.categories(rec, &result)
		}
		if err == nil {
			err = r.branding(rec, &result)
		}
		if err == nil {
			err = r.spamDeletion(rec, &result)
		}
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
