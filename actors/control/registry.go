package control

import (
	"encoding/binary"
	"fmt"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// chunkSize is the maximum number of module bytes in one command.
const chunkSize = 256 << 10

// maxVersions bounds the versions of one plugin.
const maxVersions = 1000

type putChunk struct {
	domain.Meta `cbor:"1,keyasint"`
	Digest      domain.Digest `cbor:"2,keyasint"`
	Number      uint32        `cbor:"3,keyasint"`
	Bytes       []byte        `cbor:"4,keyasint"`
	By          domain.ID     `cbor:"5,keyasint,omitzero"`
}

type register struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Name        string           `cbor:"3,keyasint"`
	Digest      domain.Digest    `cbor:"4,keyasint"`
	Size        int              `cbor:"5,keyasint"`
	Builtin     bool             `cbor:"6,keyasint,omitempty"`
}

type registered struct {
	Version domain.PluginVersion `cbor:"1,keyasint"`
	Existed bool                 `cbor:"2,keyasint,omitempty"`
}

type whichChunk struct {
	Digest domain.Digest `cbor:"1,keyasint"`
	Number uint32        `cbor:"2,keyasint"`
}

func number(n uint32) []byte { return binary.BigEndian.AppendUint32(nil, n) }

func versionKey(name string, n uint32) shard.Key {
	return at(tableVersion, []byte(name), []byte{0}, number(n))
}

func digestKey(name string, d domain.Digest) shard.Key {
	return at(tableDigest, []byte(name), []byte{0}, d[:])
}

// register creates a plugin version from a module whose chunks have been uploaded. If the plugin already has a version
// with this digest, register returns it. A rejected version is checked again, because an overloaded machine may have
// caused the rejection.
func (s *service) register(tx *shard.Tx, c *register) (registered, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return registered{}, domain.Errorf(domain.Forbidden, "Only an operator can upload a plugin.")
	}
	if err := domain.CheckPluginName(c.Name); err != nil {
		return registered{}, err
	}
	if c.Name == domain.ImageRule {
		return registered{}, domain.InvalidField("name", "This name is reserved for matches in image hash lists.")
	}
	if c.Name == domain.ModelRule {
		return registered{}, domain.InvalidField("name", "This name is reserved for the answers of external models.")
	}

	var have uint32
	if tx.Get(digestKey(c.Name, c.Digest), &have) {
		set := currentRuleSet(&tx.View)
		v, n, _ := findVersion(&tx.View, &set, c.Name, c.Digest)
		if v.State != domain.VersionRejected {
			return registered{v, true}, nil
		}
		v.Reason = ""
		v.Golden = nil
		err := transitionVersion(tx, &v, n, domain.VersionUploaded, changeCause{by: c.By.ID, why: "uploaded again"})
		return registered{v, true}, err
	}

	for n := range uint32((c.Size + chunkSize - 1) / chunkSize) {
		if !tx.Has(chunkKey(c.Digest, n)) {
			return registered{}, domain.Errorf(domain.Conflict,
				"Part of the module is missing. Upload the module again.")
		}
	}

	next := uint32(1)
	for tx.Has(versionKey(c.Name, next)) {
		next++
	}

	if next > maxVersions {
		return registered{}, domain.Errorf(domain.Conflict, "A plugin can have at most %d versions.", maxVersions)
	}

	v := domain.PluginVersion{
		Name:       c.Name,
		Version:    fmt.Sprintf("v%d", next),
		Digest:     c.Digest,
		Size:       c.Size,
		Builtin:    c.Builtin,
		UploadedBy: c.By.ID,
		UploadedAt: tx.At(),
	}
	if err := transitionVersion(tx, &v, next, domain.VersionUploaded, changeCause{by: c.By.ID}); err != nil {
		return registered{}, err
	}

	tx.Put(digestKey(c.Name, c.Digest), next)
	tx.Delete(uploadKey(c.Digest))
	tx.Emit(&domain.PluginUploaded{Version: v})
	return registered{v, false}, nil
}

func (s *service) chunk(v *shard.View, q *whichChunk) ([]byte, error) {
	var b []byte
	if !v.Get(chunkKey(q.Digest, q.Number), &b) {
		return nil, domain.Errorf(domain.NotFound, "Module part not found.")
	}
	return b, nil
}
