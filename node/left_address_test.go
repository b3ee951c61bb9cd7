package node

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/wire"
)

// The account's shard gets the command that deletes it, but the node dies before it tells the shard of the address.
func TestInterruptedDeletionReleasesAChangedAddress(t *testing.T) {
	t.Parallel()
	const opRemoveUser, changed = 14, "ann@elsewhere.example"
	n, ctx := openShards(t, vfs.NewMem(), 1), t.Context()
	must := prolificAuthor{t: t}.must

	ann, err := n.CreateUser(ctx, "ann@example.org", "Ann", scenarioSecret, domain.RoleUser)
	must(err)
	known, err := n.users.Credentials(ctx, ann.Email)
	must(err)
	token := []byte("the hash of a confirmation token")
	ids := rand.New(rand.NewPCG(1, 1))
	must(second(n.users.MoveEmail(ctx,
		domain.MoveEmail{User: ann.ID, PasswordHash: known.PasswordHash, Email: changed, Token: token})))
	must(second(n.users.ChangeEmail(ctx, domain.ChangeEmail{Meta: meta(ids), User: ann.ID, Token: token, Undo: token})))

	remove, err := n.sys.Shard(users.Name, 0).Local().Decode(opRemoveUser,
		wire.Marshal(&domain.RemoveUser{Meta: meta(ids), User: ann.ID, PasswordHash: known.PasswordHash}))
	must(err)
	must(second(n.sys.Ask(ctx, users.Name, ann.ID.Slot(), opRemoveUser, remove)))

	eventually(t, "the address can sign up again", func() bool {
		_, err := n.CreateUser(ctx, changed, "Ann", scenarioSecret, domain.RoleUser)
		return err == nil
	})
}
