package testserver

import (
	"context"
	"io/fs"
	"os"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"ticketing/config"
	"ticketing/node"
	"ticketing/test/testutil/ramdir"
)

// templateAge is how far the clock is set back while a template is created, so that its data is older than any test's.
const templateAge = time.Minute

// templates has the data directory of a server after its first start, by shard count. Copying one saves creating the
// databases and uploading the built-in rules. They are kept in memory, so nothing is left when the process ends.
var templates = struct {
	sync.Mutex
	byShards map[int]fs.FS
}{byShards: map[int]fs.FS{}}

// fitsTemplate reports whether a first start with cfg and this clock would store what a template has.
func fitsTemplate(cfg config.Config, now time.Time) bool {
	return cfg.OperatorEmail == OperatorEmail && cfg.OperatorPassword == OperatorPassword && !cfg.Clustered() &&
		time.Since(now).Abs() < templateAge
}

// template returns the template for a shard count, and creates it on first use.
func template(tb testing.TB, shards int) fs.FS {
	templates.Lock()
	defer templates.Unlock()
	if templates.byShards[shards] == nil {
		cfg := defaultConfig(ramdir.New(tb))
		cfg.Shards = shards
		past := func() time.Time { return time.Now().Add(-templateAge) }
		n := Must(node.Open(tb.Context(), cfg, nodeOptions(tb, past)))
		Must(0, n.Close(context.Background()))
		templates.byShards[shards] = Must(load(os.DirFS(cfg.Data)))
	}
	return templates.byShards[shards]
}

// load reads the regular files of dir into memory. That leaves out the admin socket.
func load(dir fs.FS) (fs.FS, error) {
	files := fstest.MapFS{}
	return files, fs.WalkDir(dir, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			files[path] = &fstest.MapFile{}
			files[path].Data, err = fs.ReadFile(dir, path)
		}
		return err
	})
}
