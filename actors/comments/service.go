// Package comments is the service that owns comments and their status. A comment is stored in its post's slot. The
// service learns about posts from their events. It also owns each thread's likes, pin and lock.
package comments

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = "comments"

// New returns the specification of the comments service.
func New() shard.Spec {
	s := &service{}
	return shard.Spec{
		Service: Name,
		Handlers: []shard.Handler{
			shard.Creation(opCreate, s.create, hasDerivedID, replyForRetry),
			shard.Command(opEdit, s.editAndErase),
			shard.Command(opDelete, s.delete),
			shard.Query(opComment, s.comment),
			shard.Query(opSurveyImport, surveyImport),
			shard.Command(opUndoImport, undoImport),
			shard.Command(opExpire, expire),
			shard.Command(opWithdrawMerged, withdrawMerged),
			shard.Command(opReinstate, reinstate),
			shard.Command(opSetLike, s.setLike),
			shard.Command(opChangeThread, s.changeThread),
			shard.Query(opItemState, s.itemState),
			shard.Listing(opListHiddenText, tableComment, mayHaveHiddenText),
		},
		Subscriptions: []shard.Subscription{{
			Producer: "posts", Route: shard.BySubject,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvPostCreated:   shard.On(s.postCreated),
				domain.EvPostEdited:    shard.On(s.postEdited),
				domain.EvPostDeleted:   shard.On(s.postDeleted),
				domain.EvPostModerated: shard.On(s.postModerated),
			},
		}, {
			Producer: "moderation", Route: shard.BySubject,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvModerated: shard.On(s.decided),
				domain.EvWithdrawn: shard.On(continueWithdrawal),
			},
		}},
		Export:         export,
		Tidy:           shard.RepairOnce(tableComment, eraseReason),
		HasDeletedData: hasDeletedData,
	}
}

// The service's tables.
const (
	tableComment = 'c' // comment id → Comment
	tableLike    = 'l' // post id, item id → like count; post id, item id, user id → time of the like
	tablePost    = 'p' // post id → PostRef
	tableThread  = 's' // post id → ThreadState
	tableTaken   = 't' // comment id → takedown

	tableReplaced = 'r' // comment id → takedown

	tableAbandoned = 'w' // id of a merged post whose comments were withdrawn → true
	tableBatchEnd  = 'x' // id of the last comment in a batch of withdrawals → post id
)

func key(id domain.ID) shard.Key { return shard.KeyOf(tableComment, id) }

func postKey(id domain.ID) shard.Key { return shard.KeyOf(tablePost, id) }

// hasDeletedData implements [shard.Spec.HasDeletedData]. The replies to a creation and to a deletion have no text.
func hasDeletedData(v *shard.View, reply shard.EncodedReply) bool {
	var change domain.CommentChange
	var current domain.Comment
	if !reply.As(&change) || change.Comment.Deleted || !v.Get(key(change.Comment.ID), &current) {
		return false
	}
	return current.Deleted || current.ErasedBefore > change.Comment.ErasedBefore
}

// export emits every comment, like, pin and lock in its current state, to bootstrap a read model.
func export(v *shard.View, emit func(domain.EventData) error) (err error) {
	var likes likeExporter
	v.Scan(nil, func(k shard.Key, decode func(any)) bool {
		switch k.Table() {
		case tableComment:
			var c domain.Comment
			decode(&c)
			err = emit(&domain.CommentCreated{Comment: c})
		case tableLike: // sorts after tableComment, so a comment precedes its likes
			err = emit(likes.event(k, decode))
		case tableThread:
			err = emit(exportThread(k, decode))
		}
		return err == nil
	})
	return err
}
