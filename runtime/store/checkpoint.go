package store

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"syscall"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// CheckpointPrefix starts the name of each checkpoint in the data directory.
const CheckpointPrefix = "checkpoint-"

// Checkpoint copies the data directory into its subdirectory CheckpointPrefix+suffix, which appears only once it is
// complete and durable. Files are hard-linked if the file system allows it. Mounts below the directory are left
// out, unless they hold an open database. Nothing may write during the call.
func (n *Node) Checkpoint(suffix string) error {
	unfinished := n.fs.PathJoin(n.opts.Dir, CheckpointPrefix+newSuffix)
	if err := n.fs.RemoveAll(unfinished); err != nil {
		return err
	}

	err := n.writeCheckpoint(unfinished)
	if err == nil {
		err = n.fs.Rename(unfinished, n.fs.PathJoin(n.opts.Dir, CheckpointPrefix+suffix))
	}
	if err != nil {
		return errors.Join(err, n.fs.RemoveAll(unfinished))
	}
	return SyncDir(n.fs, n.opts.Dir)
}

func (n *Node) writeCheckpoint(dir string) error {
	names, err := n.fs.List(n.opts.Dir)
	if err != nil {
		return err
	}
	if err := n.fs.MkdirAll(dir, 0o700); err != nil {
		return err
	}

	for _, name := range names {
		to := n.fs.PathJoin(dir, name)
		switch {
		case name == lockName, name == spoolName, name == reserveName, strings.HasPrefix(name, CheckpointPrefix):
		case name == logName:
			err = n.log.Checkpoint(to, pebble.WithFlushedWAL())
		case n.states[name] != nil:
			err = n.State(name).Checkpoint(to)
		default:
			err = linkTree(n.opts.FS, n.fs.PathJoin(n.opts.Dir, name), to)
			if errors.Is(err, syscall.EXDEV) { // a mount, which can be larger than this disk
				err = n.fs.RemoveAll(to)
			}
		}
		if err != nil {
			return err
		}
	}
	return SyncDir(n.fs, dir)
}

// linkTree links or copies a file or a directory. It does not follow symbolic links. It leaves out sockets, and the
// files of other users, such as lost+found.
func linkTree(fsys vfs.FS, from, to string) error {
	if vfs.Root(fsys) == vfs.Default {
		if target, err := os.Readlink(from); err == nil {
			return os.Symlink(target, to)
		}
	}

	info, err := fsys.Stat(from)
	switch {
	case err != nil:
	case info.IsDir():
		err = linkDirectory(fsys, from, to)
	case info.Mode().IsRegular():
		if err = fsys.Link(from, to); err != nil && !errors.Is(err, syscall.EXDEV) {
			err = vfs.Copy(fsys, from, to)
		}
	}
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func linkDirectory(fsys vfs.FS, from, to string) error {
	names, err := fsys.List(from)
	if err != nil {
		return err
	}
	if err := fsys.MkdirAll(to, 0o700); err != nil {
		return err
	}

	for _, name := range names {
		if err := linkTree(fsys, fsys.PathJoin(from, name), fsys.PathJoin(to, name)); err != nil {
			return err
		}
	}
	return SyncDir(fsys, to)
}
