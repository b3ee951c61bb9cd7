package setup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// newFiles creates files and directories without replacing any, and can take all of its changes back.
type newFiles struct {
	service *ServiceAccount // nil to leave everything to the current user
	undos   []func() error
}

// undo takes back all changes, newest first.
func (n *newFiles) undo() error {
	var errs []error
	for _, undo := range slices.Backward(n.undos) {
		errs = append(errs, undo())
	}
	n.undos = nil
	return errors.Join(errs...)
}

func (n *newFiles) removeOnUndo(path string) {
	n.undos = append(n.undos, func() error { return os.Remove(path) })
}

// mkdir creates dir and its parents, where they are missing.
func (n *newFiles) mkdir(dir string, mode fs.FileMode) (created bool, err error) {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if _, err := n.mkdir(filepath.Dir(dir), 0o755); err != nil {
		return false, err
	}

	if err := os.Mkdir(dir, mode); err != nil {
		return false, err
	}
	n.removeOnUndo(dir)
	return true, os.Chmod(dir, mode) // whatever the umask is
}

// mkdirForServer creates a directory that only the server can use, unless it exists.
func (n *newFiles) mkdirForServer(dir string) error {
	created, err := n.mkdir(dir, 0o700)
	if err != nil || !created || n.service == nil {
		return err
	}
	return n.service.own(dir)
}

// write creates a file, and fails if it exists.
func (n *newFiles) write(path string, content []byte, mode fs.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	n.removeOnUndo(path)
	return errors.Join(n.fill(f, content, mode), f.Close())
}

// extend adds to the end of an existing file.
func (n *newFiles) extend(path string, content []byte, mode fs.FileMode) error {
	before, err := os.Stat(path)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	n.undos = append(n.undos, func() error { return os.Truncate(path, before.Size()) })
	return errors.Join(n.fill(f, content, mode), f.Close())
}

// fill sets a file's group and mode before it writes the content, which may be secret.
func (n *newFiles) fill(f *os.File, content []byte, mode fs.FileMode) error {
	if n.service != nil {
		if err := f.Chown(-1, n.service.GID); err != nil {
			return err
		}
	}
	if err := f.Chmod(mode); err != nil {
		return err
	}
	if _, err := f.Write(content); err != nil {
		return err
	}
	return f.Sync()
}

// populate calls add, and treats everything that appears in dir meanwhile as its own.
func (n *newFiles) populate(dir string, add func() error) error {
	before, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	eachAdded := func(do func(path string) error) error {
		entries, err := os.ReadDir(dir)
		for _, e := range entries {
			if !slices.ContainsFunc(before, func(old fs.DirEntry) bool { return old.Name() == e.Name() }) {
				err = errors.Join(err, do(filepath.Join(dir, e.Name())))
			}
		}
		return err
	}

	n.undos = append(n.undos, func() error { return eachAdded(os.RemoveAll) })
	if err := add(); err != nil || n.service == nil {
		return err
	}
	return eachAdded(n.service.own)
}
