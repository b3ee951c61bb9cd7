// Package posts is the service that owns posts and their status. It applies each moderation decision to the revision
// that the decision refers to.
package posts

import (
	"ticketing/actors/importlog"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = "posts"

// New returns the specification of the posts service.
func New() shard.Spec {
	s := &service{}
	return shard.Spec{
		Service: Name,
		Handlers: []shard.Handler{
			shard.Command(opCreate, s.create),
			shard.Command(opEdit, s.editAndErase),
			shard.Command(opDelete, s.delete),
			shard.Command(opMove, move),
			shard.Query(opPost, s.post),
			shard.Query(opListImported, importlog.List),
			shard.Command(opUndoImport, undoImport),
			shard.Command(opExpire, expire),
			shard.Command(opRevive, reviveOnRequest),
			shard.Command(opLinkPage, s.linkPage),
			shard.Command(opMergeThread, s.mergeThread),
			shard.Query(opPageLink, s.pageLink),
			shard.Query(opStoredMerge, storedMerge),
			shard.Command(opTitleThread, titleThread),
			shard.Listing(opListHiddenText, tablePost, mayHaveHiddenText),
		},
		Subscriptions: []shard.Subscription{{
			Producer: "moderation",
			Route:    shard.BySubject,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvPostDecided: shard.On(s.decided),
				domain.EvThreadKept:  shard.On(threadKept),
			},
		}},
		Export:         export,
		Tidy:           shard.RepairOnce(tablePost, eraseReason),
		HasDeletedData: hasDeletedData,
	}
}

// The service's tables.
const (
	tablePost  = 'p' // post id → Post
	tableTaken = 't' // post id → takedown

	tableReplaced = 'r' // post id → takedown
)

func key(id domain.ID) shard.Key { return shard.KeyOf(tablePost, id) }

// hasDeletedData implements [shard.Spec.HasDeletedData]. The replies to a creation and to a deletion have no text.
func hasDeletedData(v *shard.View, reply shard.EncodedReply) bool {
	var change domain.PostChange
	var current domain.Post
	if !reply.As(&change) || change.Post.Deleted || !v.Get(key(change.Post.ID), &current) {
		return false
	}
	disowned := current.Disowned() && !change.Post.Disowned()
	return current.Deleted || disowned || current.ErasedBefore > change.Post.ErasedBefore
}

// export emits every post, page link and merge in its current state, to bootstrap a read model.
func export(v *shard.View, emit func(domain.EventData) error) (err error) {
	v.Scan(nil, func(k shard.Key, decode func(any)) bool {
		switch k.Table() {
		case tablePost:
			var p domain.Post
			decode(&p)
			err = emit(&domain.PostCreated{Post: p})
		case tablePageLink:
			e := domain.PageLinked{Page: domain.ID(k[len(k)-len(domain.ID{}):])}
			decode(&e.Link)
			err = emit(&e)
		case tableMerge:
			var e domain.ThreadMerged
			decode(&e)
			err = emit(&e)
		}
		return err == nil
	})
	return err
}
