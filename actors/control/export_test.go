package control

import (
	"context"
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Limits on uploads that have not been registered as a version.
const (
	KeepUpload = keepUpload
	MaxUploads = maxUploads
)

const (
	opForget = iota + 900
	opLegacy
)

type legacy struct {
	domain.Meta `cbor:"1,keyasint"`
	Name        string          `cbor:"2,keyasint"`
	Modules     []domain.Digest `cbor:"3,keyasint"`
}

type forget struct {
	domain.Meta `cbor:"1,keyasint"`
	Digest      domain.Digest `cbor:"2,keyasint"`
}

// Older returns the service with additional operations that simulate the data of older releases, such as module chunks
// without an upload record.
func Older() shard.Spec {
	spec := New(Policy{})
	spec.Handlers = append(spec.Handlers, shard.Command(opLegacy, writeLegacy),
		shard.Command(opForget, func(tx *shard.Tx, c *forget) (struct{}, error) {
			tx.Delete(uploadKey(c.Digest))
			return struct{}{}, nil
		}))
	return spec
}

// System returns the system that the client sends to.
func (c Client) System() *system.System { return c.sys }

// Forget deletes a module's upload record, but not its chunks.
func (c Client) Forget(ctx context.Context, d domain.Digest) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opForget, &forget{Digest: d})
	return err
}

// PutPart uploads one chunk of a module.
func (c Client) PutPart(ctx context.Context, at time.Time, by domain.ID, d domain.Digest, n uint32,
	part []byte) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opPutChunk,
		&putChunk{Meta: domain.Meta{At: at}, By: by, Digest: d, Number: n, Bytes: part})
	return err
}

// Part reads one chunk of a module.
func (c Client) Part(ctx context.Context, d domain.Digest, n uint32) ([]byte, error) {
	return system.Query[[]byte](ctx, c.sys, Name, 0, opChunk, &whichChunk{d, n})
}

// writeLegacy writes plugin versions in the first format, and a rule whose active and previous versions are the last
// two.
func writeLegacy(tx *shard.Tx, c *legacy) (struct{}, error) {
	for i, d := range c.Modules {
		n := uint32(i + 1)
		v := &domain.PluginVersion{Name: c.Name, Version: fmt.Sprintf("v%d", n), Digest: d,
			State: domain.VersionAdmitted, UploadedAt: tx.At()}
		tx.Put(versionKey(c.Name, n), v)
		tx.Put(digestKey(c.Name, d), n)
		tx.Put(chunkKey(d, 0), []byte{})
		tx.Emit(&domain.PluginUploaded{Version: *v})
	}
	last := len(c.Modules) - 1
	set := domain.RuleSet{Generation: 1,
		Rules: []domain.Rule{{Name: c.Name, Active: c.Modules[last], Version: fmt.Sprintf("v%d", last+1),
			Previous: c.Modules[last-1]}}}
	tx.Put(at(tableRuleSet), &set)
	tx.Emit(&domain.RuleSetChanged{Set: set})
	return struct{}{}, nil
}

// Legacy writes plugin versions in the first format.
func (c Client) Legacy(ctx context.Context, name string, modules ...domain.Digest) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opLegacy, &legacy{Name: name, Modules: modules})
	return err
}
