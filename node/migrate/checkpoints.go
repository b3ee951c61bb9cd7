package migrate

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"ticketing/runtime/store"
)

const (
	checkpointLife   = 7 * 24 * time.Hour
	checkpointLayout = "20060102T150405Z"
)

// Checkpoints are the copies of old data in a data directory. An earlier release can start from one.
type Checkpoints struct {
	Store *store.Node
	Dir   string
	Now   func() time.Time
	Log   *slog.Logger
}

// Take keeps the data, which has the given format, and logs where. The checkpoint of an interrupted start stays only if
// its raise has begun. Otherwise the earlier release may have stored more since.
func (c Checkpoints) Take(format int, raiseHasBegun bool) error {
	earlier, err := c.list()
	if err != nil {
		return err
	}
	if raiseHasBegun && len(earlier) > 0 {
		for path, taken := range earlier {
			c.announce(path, format, taken)
		}
		return nil
	}

	for path := range earlier { // the data is as good, and the new checkpoint needs the space
		if err := c.Store.FS().RemoveAll(path); err != nil {
			return err
		}
	}

	now := c.Now().UTC()
	suffix := now.Format(checkpointLayout)
	if err := c.Store.Checkpoint(suffix); err != nil {
		return fmt.Errorf("the data is still in format %d, because it could not be copied before the upgrade: %w",
			format, err)
	}
	c.announce(c.Store.FS().PathJoin(c.Dir, store.CheckpointPrefix+suffix), format, now)
	return nil
}

func (c Checkpoints) announce(path string, format int, taken time.Time) {
	c.Log.Warn("keeping a checkpoint of the old data for a week; the earlier release can start only from there",
		"path", path, "format", format, "until", taken.Add(checkpointLife).Format(time.DateOnly))
}

// DeleteExpired deletes the checkpoints that are older than a week. They still have the data that was erased since.
func (c Checkpoints) DeleteExpired() error {
	all, err := c.list()
	for path, taken := range all {
		if c.Now().Sub(taken) >= checkpointLife {
			c.Log.Info("deleting the checkpoint of the old data", "path", path)
			err = errors.Join(err, c.Store.FS().RemoveAll(path))
		}
	}
	return err
}

// list returns when each checkpoint was taken, by path.
func (c Checkpoints) list() (map[string]time.Time, error) {
	names, err := c.Store.FS().List(c.Dir)
	all := map[string]time.Time{}
	for _, name := range names {
		suffix, found := strings.CutPrefix(name, store.CheckpointPrefix)
		if taken, err := time.Parse(checkpointLayout, suffix); found && err == nil {
			all[c.Store.FS().PathJoin(c.Dir, name)] = taken
		}
	}
	return all, err
}
