package host_test

import (
	"errors"
	"flag"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/doctable"
)

var update = flag.Bool("update", false, "rewrite the tables of the documentation")

// hostileTable is a table of plugins/HOSTILE_MODULES.md.
func hostileTable(name string, head ...string) *doctable.Table {
	return &doctable.Table{Path: "../HOSTILE_MODULES.md", Name: name, Head: head, Wide: true}
}

// hold checks that the document contains the table. With -update, it writes the table first.
func hold(t *testing.T, b *doctable.Table) {
	t.Helper()
	if *update {
		b.Write(t)
	}
	b.Check(t)
}

// told returns the error message that an operator sees.
func told(err error) string {
	e := new(domain.Error)
	if !errors.As(err, &e) || e.Msg == "" {
		return err.Error()
	}
	return e.Msg
}
