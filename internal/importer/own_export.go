package importer

import (
	"bufio"
	"bytes"
	"encoding/json"

	"ticketing/api"
)

// IsExport reports whether a stream begins like the output of ticketing export, which package restore reads. It
// consumes nothing.
func IsExport(r *bufio.Reader) bool {
	start, _ := r.Peek(1 << 10) // a shorter stream returns what it has
	return isExportHeader(bytes.TrimPrefix(start, []byte("\ufeff")))
}

func isExportHeader(start []byte) bool {
	var first struct{ Type string }
	return json.NewDecoder(bytes.NewReader(start)).Decode(&first) == nil && first.Type == api.RecordExport
}
