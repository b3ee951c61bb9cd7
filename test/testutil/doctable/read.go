package doctable

import (
	"strings"
	"testing"
)

// Read returns the cells that the document has now, by the row's first cell and the column's heading. It lets several
// tests fill one wide table, each with its own columns. Cells must not need escaping.
func (b *Table) Read(t *testing.T) map[string]map[string]string {
	t.Helper()
	_, table, _ := b.split(t)
	var head []string
	rows := map[string]map[string]string{}
	for line := range strings.Lines(string(table)) {
		cells := strings.Split(strings.TrimSuffix(strings.TrimPrefix(line, "| "), " |\n"), " | ")
		if head == nil {
			head = cells
		}
		rows[cells[0]] = map[string]string{}
		for i := range min(len(head), len(cells)) {
			rows[cells[0]][head[i]] = cells[i]
		}
	}
	return rows
}
