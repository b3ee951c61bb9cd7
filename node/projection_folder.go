package node

import (
	"errors"
	"strconv"
	"strings"

	"ticketing/actors/query"
)

// queryFolder returns the folder of the read model's database. Each layout has its own folder.
func queryFolder() string { return queryName + "-" + strconv.Itoa(query.Format) }

// isQueryFolder reports whether a folder has the read model of any release.
func isQueryFolder(name string) bool {
	return name == queryName || strings.HasPrefix(name, queryName+"-")
}

// openQuery opens the read model, which is empty if it has to be built.
func (n *Node) openQuery() (err error) {
	n.query, err = query.Open(n.store.State(queryFolder()), query.WithSpaceRoles(n.spaces), query.WithClock(n.opts.Now),
		query.WithEvidence(n.evaluatedText), query.WithDecisions(n.decisionsAbout),
		query.WithPublicSpaces(n.spaces.IsPublic), query.WithCacheMemory(n.opts.Memory.maxReadCaches()),
		query.WithCounter(n.store.Counter(queryFolder())))
	if err != nil {
		return err
	}
	n.readModel = &servedModel{Relay: query.NewRelay(n.query)}
	n.readModelOpen.Store(true)
	return nil
}

// deleteOtherQueries deletes the read models with other layouts, which keep erased data.
func (n *Node) deleteOtherQueries() error {
	fs := n.store.FS()
	names, err := fs.List(n.cfg.Data)
	for _, name := range names {
		if isQueryFolder(name) && name != queryFolder() {
			err = errors.Join(err, fs.RemoveAll(fs.PathJoin(n.cfg.Data, name)))
		}
	}
	return err
}
