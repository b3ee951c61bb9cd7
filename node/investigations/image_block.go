package investigations

import (
	"context"
	"errors"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// changeBlockList lists an action's image in the first step of the action, and unlists it in the first step of the
// undo. Both calls are idempotent, and the list ignores an addition that arrives after its undo, so any node may repeat
// the step. If the list refuses the change, for example because it is full, the action records that and continues.
func (v *Service) changeBlockList(ctx context.Context, j *moderation.BulkJob) error {
	a := &j.Action
	if a.Search.Image == nil || j.Cursor != (moderation.BulkCursor{}) {
		return nil
	}
	change := v.opts.HashLists.BlockImage
	by := a.By
	if a.State == domain.RecallUndoing {
		change = v.opts.HashLists.UnblockImage
		by = a.UndoneBy
	}
	err := change(ctx, domain.BlockImage{
		Meta:       domain.Meta{At: v.opts.Pool.Now()},
		Space:      a.Search.Space,
		By:         domain.Principal{ID: by, Roles: domain.RoleUser | domain.RoleModerator, Space: a.Search.Space},
		Action:     a.ID,
		Image:      a.Search.Image.Image(),
		Everywhere: a.Search.AllSpaces,
	})
	switch domain.KindOf(err) {
	case domain.Invalid, domain.TooLarge, domain.Forbidden, domain.NotFound, domain.Conflict:
		refusal, _ := errors.AsType[*domain.Error](err)
		a.ListFailure = refusal.Msg
		return nil
	}
	a.ListFailure = ""
	return err
}
