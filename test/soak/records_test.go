//go:build linux && amd64

package soak

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"ticketing/node/backup"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
)

// A record is a live key of a shard, with its value.
type record struct {
	// table is a service and either a table's letter or a kind of key, such as "users/s" or "posts/events".
	table string
	shard int
	key   string
	value string
}

// records decodes the keys of all shards from a new backup.
func (s *site) records() (all []record) {
	files := map[string][]byte{}
	archive := tar.NewReader(bytes.NewReader(s.operator.do("GET /api/backup", nil).body))
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		s.must(err)
		files[header.Name], err = io.ReadAll(archive)
		s.must(err)
	}

	var manifest backup.Manifest
	s.must(json.Unmarshal(files["manifest.json"], &manifest))
	for _, cut := range manifest.Cuts {
		var snapshot bytes.Buffer
		for _, part := range cut.Parts {
			snapshot.Write(files[part.Name])
		}

		_, err := replica.ReadCut(&snapshot, store.NewShardID(cut.Number, cut.Shard), func(key, value []byte) error {
			all = append(all, record{cut.Service + "/" + tableOf(key), cut.Shard, string(key[1:]), string(value)})
			return nil
		})
		s.must(err)
	}

	for name, content := range files {
		if strings.HasPrefix(name, "images/") {
			all = append(all, record{table: "images", key: name, value: string(content)})
		}
	}
	return all
}

func tableOf(key []byte) string {
	switch kind := store.Kind(key[0]); kind {
	case store.KindState:
		return string(key[3]) // after the kind and the slot
	case store.KindEvent:
		return "events"
	case store.KindDedupe:
		return "replies"
	case store.KindErasureIndex:
		return "erasure index"
	default:
		return fmt.Sprint("kind ", kind)
	}
}

// added runs an action, waits until it has added records to each of the tables, and returns those records.
func (s *site) added(action func(), tables ...string) (added []record) {
	s.t.Helper()
	s.waitIdle()
	existed := map[record]bool{}
	for _, r := range s.records() {
		r.value = ""
		existed[r] = true
	}

	action()
	for range 10 {
		s.pass(time.Second)
		added = slices.DeleteFunc(s.records(), func(r record) bool {
			r.value = ""
			return existed[r] || !slices.Contains(tables, r.table)
		})
		if len(tablesWith(added, "")) == len(tables) {
			return added
		}
	}

	s.t.Errorf("there are new records in %v, want %v", tablesWith(added, ""), tables)
	return added
}

func keysOf(records []record) (keys []string) {
	for _, r := range records {
		keys = append(keys, r.key)
	}
	return keys
}

func valuesOf(records []record) (values []string) {
	for _, r := range records {
		values = append(values, r.value)
	}
	return values
}

// tablesWith returns the tables in which a key or a value contains a trace.
func tablesWith(records []record, trace string) (tables []string) {
	for _, r := range records {
		if strings.Contains(r.key, trace) || strings.Contains(r.value, trace) {
			tables = append(tables, r.table)
		}
	}
	slices.Sort(tables)
	return slices.Compact(tables)
}
