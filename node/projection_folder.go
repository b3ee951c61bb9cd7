package node

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"ticketing/actors/query"
)

// queryFolder is where query's database is. Each format has a folder of its own: until the cluster's format is raised,
// the program from before may come back, and finds its copy as it left it.
func queryFolder() string { return queryName + "-" + strconv.Itoa(query.Format) }

// otherQueries lists the folders of other programs' copies, the newest format first.
func (n *Node) otherQueries() ([]string, error) {
	names, err := n.store.FS().List(n.cfg.Data)
	names = slices.DeleteFunc(names, func(name string) bool {
		return name != queryName && !strings.HasPrefix(name, queryName+"-") || name == queryFolder()
	})
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(b, a)) })
	return names, err
}

// forgetQueries deletes the copies of programs that cannot come back any more.
func (n *Node) forgetQueries() {
	if n.Format() < n.formats().Newest {
		return
	}
	if err := n.deleteOtherQueries(); err != nil {
		n.log.Warn("failed to delete old read model", "err", err)
	}
}

func (n *Node) deleteOtherQueries() error {
	fs := n.store.FS()
	names, err := n.otherQueries()
	for _, name := range names {
		err = errors.Join(err, fs.RemoveAll(fs.PathJoin(n.cfg.Data, name)))
	}
	return err
}
