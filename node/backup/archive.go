package backup

import (
	"archive/tar"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"
)

// Suffix is the file name extension of a single-file backup.
const Suffix = ".tar.zst"

// An Archive receives the files of a backup in order.
type Archive interface {
	// Put adds a file. It must not retain data.
	Put(name string, data []byte) error
	// Close makes the backup durable. The backup is valid only if Close and all calls before it succeed.
	Close() error
}

// tarArchive writes a backup as a tar stream.
type tarArchive struct{ w *tar.Writer }

// NewTar returns an archive that writes an uncompressed tar to w. Its Close does not close w.
func NewTar(w io.Writer) Archive { return tarArchive{tar.NewWriter(w)} }

func (t tarArchive) Put(name string, data []byte) error {
	h := &tar.Header{
		Typeflag: tar.TypeReg,
		Name:     name,
		Size:     int64(len(data)),
		Mode:     0o600,
		ModTime:  time.Unix(0, 0),
		Format:   tar.FormatUSTAR,
	}
	if err := t.w.WriteHeader(h); err != nil {
		return err
	}
	_, err := t.w.Write(data)
	return err
}

func (t tarArchive) Close() error { return t.w.Close() }

// An Output is a new backup on disk.
type Output struct {
	Archive
	discard func() error
}

// Discard deletes a partial backup that was not closed.
func (o *Output) Discard() error { return o.discard() }

// Create creates a backup at path: a single file if path ends with [Suffix], otherwise a directory. The path must not
// exist, unless it is an empty directory.
func Create(path string) (*Output, error) {
	if strings.HasSuffix(path, Suffix) {
		return createFile(path)
	}
	return createDir(path)
}

// dirArchive writes a backup as files in a directory.
type dirArchive struct{ dir string }

func createDir(dir string) (*Output, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if len(entries) > 0 {
		return nil, fmt.Errorf("%s is not empty; specify a new directory, or a file name that ends in %s", dir, Suffix)
	}
	existed := err == nil
	if err := os.MkdirAll(filepath.Join(dir, shardsDir), 0o700); err != nil {
		return nil, err
	}
	discard := func() error {
		var errs []error
		for _, name := range []string{shardsDir, imagesDir, keysName, manifestName, sumName} {
			errs = append(errs, os.RemoveAll(filepath.Join(dir, name)))
		}
		if !existed {
			errs = append(errs, os.Remove(dir))
		}
		return errors.Join(errs...)
	}
	return &Output{dirArchive{dir}, discard}, nil
}

func (d dirArchive) Put(name string, data []byte) error {
	if name == manifestName { // the other files must be durable first
		for _, dir := range []string{shardsDir, imagesDir, "."} {
			if err := syncDir(filepath.Join(d.dir, dir)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	if isImage(name) {
		if err := os.MkdirAll(filepath.Join(d.dir, imagesDir), 0o700); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(filepath.Join(d.dir, filepath.FromSlash(name)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

func (d dirArchive) Close() error {
	return errors.Join(syncDir(d.dir), syncDir(filepath.Dir(filepath.Clean(d.dir))))
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// fileArchive writes a backup as a .tar.zst file.
type fileArchive struct {
	tarArchive
	z    *zstd.Encoder
	file *os.File
	path string
}

// createFile writes to a temporary file next to path, which Close renames.
func createFile(path string) (*Output, error) {
	if _, err := os.Lstat(path); err == nil {
		return nil, fmt.Errorf("%s already exists", path)
	}
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	z, err := zstd.NewWriter(f, zstd.WithEncoderConcurrency(2), zstd.WithLowerEncoderMem(true))
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	a := &fileArchive{tarArchive{tar.NewWriter(z)}, z, f, path}
	discard := func() error {
		_ = f.Close() // may already be closed
		if err := os.Remove(f.Name()); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	return &Output{a, discard}, nil
}

func (a *fileArchive) Close() error {
	err := errors.Join(a.tarArchive.Close(), a.z.Close())
	if err == nil {
		err = a.file.Sync()
	}
	if err = errors.Join(err, a.file.Close()); err != nil {
		return err
	}
	if err := os.Rename(a.file.Name(), a.path); err != nil {
		return err
	}
	return syncDir(filepath.Dir(a.path))
}

// files iterates over a backup's files in order. next returns io.EOF after the last one. Each reader is valid until the
// next call.
type files interface {
	next() (name string, r io.Reader, err error)
	Close() error
}

// openFiles opens a backup directory or file for reading. id may be nil.
func openFiles(path string, id *Identity) (files, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if info.IsDir() {
		return openDir(path)
	}

	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return openStream(f, id)
}

// openStream reads a tar, which may be compressed and encrypted. It takes ownership of src. id may be nil.
func openStream(src io.ReadCloser, id *Identity) (files, error) {
	stream, err := decrypt(bufio.NewReaderSize(src, 64<<10), id)
	if err != nil {
		return nil, errors.Join(err, src.Close())
	}

	start, err := stream.Peek(4 << 10)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, errors.Join(fmt.Errorf("the archive is corrupt: %w", err), src.Close())
	}
	if isTar(start) {
		return &tarFiles{src: stream, t: tar.NewReader(stream), close: src.Close}, nil
	}

	z, err := zstd.NewReader(stream, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(256<<20))
	if err != nil {
		return nil, errors.Join(err, src.Close())
	}
	closeAll := func() error {
		z.Close()
		return src.Close()
	}
	return &tarFiles{src: z, t: tar.NewReader(z), close: closeAll}, nil
}

// isTar reports whether data starts with a tar header.
func isTar(data []byte) bool {
	_, err := tar.NewReader(bytes.NewReader(data)).Next()
	return err == nil
}

// isDesktopFile reports whether a file is metadata that Finder or Explorer leaves in folders.
func isDesktopFile(name string) bool {
	return name == ".DS_Store" || name == "Thumbs.db" || name == "desktop.ini" || strings.HasPrefix(name, "._")
}

// tarFiles reads a backup from a tar stream.
type tarFiles struct {
	src   io.Reader
	t     *tar.Reader
	close func() error
}

func (t *tarFiles) Close() error { return t.close() }

func (t *tarFiles) next() (string, io.Reader, error) {
	h, err := t.t.Next()
	if errors.Is(err, io.EOF) {
		return "", nil, t.end()
	}
	if err != nil {
		return "", nil, fmt.Errorf("the archive is corrupt: %w", err)
	}
	if h.Typeflag != tar.TypeReg || !known(h.Name) || h.Size > limit(h.Name) {
		return "", nil, fmt.Errorf("unexpected file %q in the backup", h.Name)
	}
	return h.Name, t.t, nil
}

// end reads the input after the tar's end marker, so that the decompressor verifies its checksum. Only zero padding is
// allowed there.
func (t *tarFiles) end() error {
	buf := make([]byte, 32<<10)
	for {
		n, err := t.src.Read(buf)
		for _, b := range buf[:n] {
			if b != 0 {
				return errors.New("the archive has trailing data")
			}
		}
		if errors.Is(err, io.EOF) {
			return io.EOF
		}
		if err != nil {
			return fmt.Errorf("the archive is corrupt: %w", err)
		}
	}
}

// dirFiles reads a backup from a directory.
type dirFiles struct {
	dir   string
	names []string
	open  *os.File
}

func openDir(dir string) (*dirFiles, error) {
	d := &dirFiles{dir: dir}
	var imageNames []string
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		name = filepath.ToSlash(name)
		switch {
		case e.IsDir() && (name == "." || name == shardsDir || name == imagesDir),
			!e.IsDir() && isDesktopFile(e.Name()):
			return nil
		case !known(name) || !e.Type().IsRegular():
			return fmt.Errorf("%s contains %s, which is not part of a backup", dir, name)
		case isImage(name):
			imageNames = append(imageNames, name)
		case name != keysName && name != manifestName && name != sumName:
			d.names = append(d.names, name)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	// Use the order of an archive. WalkDir has already sorted the snapshot parts and the images.
	d.names = append(append(d.names, imageNames...), keysName, manifestName, sumName)
	return d, nil
}

func (d *dirFiles) next() (string, io.Reader, error) {
	if err := d.Close(); err != nil {
		return "", nil, err
	}
	for len(d.names) > 0 {
		name := d.names[0]
		d.names = d.names[1:]
		f, err := os.Open(filepath.Join(d.dir, filepath.FromSlash(name)))
		if errors.Is(err, fs.ErrNotExist) { // the check against the manifest reports it
			continue
		}
		if err != nil {
			return "", nil, err
		}
		d.open = f
		return name, f, nil
	}
	return "", nil, io.EOF
}

func (d *dirFiles) Close() error {
	if d.open == nil {
		return nil
	}
	f := d.open
	d.open = nil
	return f.Close()
}
