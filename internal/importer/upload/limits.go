package upload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"ticketing/api"
	"ticketing/internal/importer"
)

const (
	// defaultMaxFaults is the default of [Options.MaxFaults].
	defaultMaxFaults = 100_000
	// maxNewCategories limits [Summary.NewCategories].
	maxNewCategories = 200
	// labelBytesPerRow sets the budget for the titles, links and names that readers remember, per allowed row.
	labelBytesPerRow = 160
)

// usage counts the work that reading the files has caused.
type usage struct {
	rows   int // valid, invalid and skipped
	labels int // bytes of the rows that are not comments, without their bodies
	read   int // bytes of the files
	reread int // bytes of spooled rows that were compared with a later row
}

func (u *usage) add(r *api.Row) {
	u.rows++
	if r.Type != "comment" {
		u.labels += len(r.Type) + len(r.Title) + len(r.Link) + len(r.Name) + len(r.Email)
	}
}

// check reports whether the files are too much for maxRows, which may be 0 for no limit.
func (u *usage) check(maxRows int) error {
	switch {
	case maxRows > 0 && u.rows > maxRows:
		return importer.TooManyRows(maxRows)
	case maxRows > 0 && u.labels > maxRows*labelBytesPerRow:
		return fmt.Errorf("the file has more than %d MB of titles, links and names; import it with the command line",
			maxRows*labelBytesPerRow/1e6)
	case u.reread > 16*u.read+64<<20:
		return errors.New("too many rows have the key of an earlier row")
	}
	return nil
}

// checkedReader stops a format's reader when the import is canceled, or has exceeded a limit.
type checkedReader struct {
	ctx  context.Context
	st   *staging
	from io.Reader
}

func (r *checkedReader) Read(p []byte) (int, error) {
	if err := cmp.Or(r.st.usage.check(r.st.options.MaxRows), r.ctx.Err()); err != nil {
		return 0, err
	}
	n, err := r.from.Read(p[:min(len(p), 64<<10)])
	r.st.usage.read += n
	return n, err
}
