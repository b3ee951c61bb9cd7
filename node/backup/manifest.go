package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"ticketing/actors/hooks"
	"ticketing/domain"
	"ticketing/node/images"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Versions of a backup's layout, which differ only in who accepts them. Releases up to 4a5242162 ignore
// [Manifest.ClusterFormat], and refuse any version but the first. It is therefore written only for data that they read.
const (
	firstLayout  = 1
	secondLayout = 2
)

// layoutFor returns the layout of a backup of a cluster with the given format.
func layoutFor(clusterFormat int) int {
	if clusterFormat < domain.Format12 {
		return firstLayout
	}
	return secondLayout
}

// The names of a backup's files.
const (
	manifestName = "manifest.json"
	sumName      = "manifest.sha256"
	keysName     = "keys.age"
	shardsDir    = "shards"
)

// Maximum file sizes, in bytes.
const (
	partSize    = 8 << 20
	maxManifest = 64 << 20
	maxKeys     = 1 << 20
)

// A Shard identifies a shard of the cluster that is backed up.
type Shard struct {
	Service string
	Number  int // the service number, as in [store.ShardID]
	Index   int
}

// ID returns the ID of the shard's Raft group.
func (s Shard) ID() store.ShardID { return store.NewShardID(s.Number, s.Index) }

func (s Shard) producer() shard.Producer { return shard.Producer{Service: s.Service, Shard: s.Index} }

// String returns the shard's display name, such as "posts/03".
func (s Shard) String() string { return fmt.Sprintf("%s/%02d", s.Service, s.Index) }

// Manifest describes the contents of a backup.
type Manifest struct {
	Format int `json:"format"` // of the layout
	// ClusterFormat is the format of the data. It is 0 in the backups of release 4a5242162 and earlier.
	ClusterFormat int `json:"clusterFormat,omitempty"`

	Version string    `json:"version"` // of the binary that made the backup
	Cluster string    `json:"cluster"` // the cluster's ID; empty if it has none
	Created time.Time `json:"created"`
	Shards  int       `json:"shards"` // per sharded service
	Cuts    []Cut     `json:"cuts"`
	Keys    *File     `json:"keys,omitempty"`

	Images ImageTotals `json:"images,omitzero"`

	missing lossCounts // the files of Images.Missing; known only to the writer of the backup
}

// Cut describes one shard's snapshot.
type Cut struct {
	Service string `json:"service"`
	Number  int    `json:"number"` // the service number
	Shard   int    `json:"shard"`
	Applied uint64 `json:"applied"` // index of the last command
	Epoch   uint64 `json:"epoch"`   // the event log's epoch
	First   uint64 `json:"first"`   // first event in the log
	Head    uint64 `json:"head"`    // last event in the log
	Parts   []File `json:"parts"`
}

func (c *Cut) shard() Shard { return Shard{c.Service, c.Number, c.Shard} }

// Bytes is the size of all parts.
func (c *Cut) Bytes() (n int64) {
	for _, p := range c.Parts {
		n += p.Size
	}
	return n
}

// Bytes is the size of all snapshots and images.
func (m *Manifest) Bytes() (n int64) {
	n = m.Images.Bytes
	for i := range m.Cuts {
		n += m.Cuts[i].Bytes()
	}
	return n
}

// File is a file of a backup.
type File struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"` // in hexadecimal
}

func fileOf(name string, data []byte) File {
	sum := sha256.Sum256(data)
	return File{name, int64(len(data)), hex.EncodeToString(sum[:])}
}

// partName returns the file name of one part of a shard's snapshot.
func partName(s Shard, part int) string {
	return fmt.Sprintf("%s/%s-%02d.%06d.cut", shardsDir, s.Service, s.Index, part)
}

var partPattern = regexp.MustCompile(`^shards/([a-z]{1,16}-[0-9]{2,4})\.([0-9]{6})\.cut$`)

// known reports whether name is a valid file name in a backup.
func known(name string) bool {
	return name == manifestName || name == sumName || name == keysName || partPattern.MatchString(name) ||
		isImage(name)
}

// limit returns the maximum size of the named file.
func limit(name string) int64 {
	if isImage(name) {
		return images.MaxFileBytes
	}
	switch name {
	case manifestName:
		return maxManifest
	case keysName, sumName:
		return maxKeys
	}
	return partSize
}

// encode returns the contents of the manifest file and of its checksum file.
func (m *Manifest) encode() (manifest, sum []byte, err error) {
	if manifest, err = json.MarshalIndent(m, "", "  "); err != nil {
		return nil, nil, err
	}
	manifest = append(manifest, '\n')
	return manifest, sumLine(manifest), nil
}

func sumLine(manifest []byte) []byte {
	sum := sha256.Sum256(manifest)
	return fmt.Appendf(nil, "%x  %s\n", sum, manifestName)
}

// decodeManifest verifies a manifest's checksum, decodes it and validates it.
func decodeManifest(manifest, sum []byte) (m Manifest, err error) {
	switch {
	case manifest == nil || sum == nil:
		return m, errors.New("the backup is incomplete: it was interrupted or truncated")
	case !bytes.Equal(sum, sumLine(manifest)):
		return m, fmt.Errorf("%s is corrupt", manifestName)
	}
	if err := json.Unmarshal(manifest, &m); err != nil {
		return m, fmt.Errorf("%s: %w", manifestName, err)
	}
	if newest := wire.Formats().Newest; m.ClusterFormat > newest {
		return m, fmt.Errorf("the backup holds data of format %d, from version %s, and this version supports formats up "+
			"to %d; use that version or a later one", m.ClusterFormat, m.Version, newest)
	}
	if m.Format != firstLayout && m.Format != secondLayout {
		return m, fmt.Errorf("the backup has layout %d, which this version cannot read; use version %s or a later one",
			m.Format, m.Version)
	}
	return m, m.check()
}

// check validates the shard count, the part names, and that each service has all its shards.
func (m *Manifest) check() error {
	if m.Shards < 1 || m.Shards > 64 || m.Shards&(m.Shards-1) != 0 {
		return fmt.Errorf("%s has an invalid shard count: %d", manifestName, m.Shards)
	}
	have := map[string][]int{}
	for i := range m.Cuts {
		c := &m.Cuts[i]
		if c.Number < 0 || c.Number > 254 || c.Shard < 0 || len(c.Parts) == 0 {
			return fmt.Errorf("%s: invalid snapshot of %v", manifestName, c.shard())
		}
		for n, p := range c.Parts {
			if p.Name != partName(c.shard(), n) {
				return fmt.Errorf("%s: part %s of %v has an invalid name", manifestName, p.Name, c.shard())
			}
		}
		have[c.Service] = append(have[c.Service], c.Shard)
	}
	for service, shards := range have {
		slices.Sort(shards)
		want := m.Shards
		if service == controlName || service == hooks.Name || service == domain.ServiceAudit {
			want = 1
		}
		if len(shards) != want || shards[0] != 0 || shards[len(shards)-1] != want-1 || len(slices.Compact(shards)) != want {
			return fmt.Errorf("%s: expected %d shards of %s, found %v", manifestName, want, service, shards)
		}
	}
	if len(have[controlName]) == 0 {
		return fmt.Errorf("%s: the snapshot of %s is missing", manifestName, controlName)
	}
	return nil
}
