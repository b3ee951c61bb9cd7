package backup

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"strings"

	"ticketing/node/images"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// A Backup is a verified backup.
type Backup struct {
	Manifest Manifest
	path     string
	open     func(context.Context) (files, error)
	cuts     map[shard.Producer]shard.CutInfo
	keys     []byte // encrypted; nil if the backup has none
}

// Verify is [Input.Verify] for an unencrypted backup on disk.
func Verify(ctx context.Context, path string, progress func(Progress)) (*Backup, error) {
	return Input{Location: path}.Verify(ctx, progress)
}

// Verify reads a whole backup. It checks that every file is present and matches its checksum, that every snapshot is
// complete, that no event is missing, and that every cursor lies within its event log. progress may be nil.
func (in Input) Verify(ctx context.Context, progress func(Progress)) (*Backup, error) {
	b, err := in.find(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", in.Location, err)
	}
	if err := b.scan(ctx, progress, nil, nil); err != nil {
		return nil, fmt.Errorf("%s: %w", b.path, in.suggestOlder(ctx, b.path, err))
	}
	return b, nil
}

// Location returns the backup's path or URL.
func (b *Backup) Location() string { return b.path }

// Events returns the number of events in the backup's logs.
func (b *Backup) Events() (n uint64) {
	for _, c := range b.cuts {
		n += c.Head + 1 - c.First
	}
	return n
}

// Keys decrypts the cluster's keys. It fails if the backup has none or the passphrase is wrong.
func (b *Backup) Keys(passphrase string) ([]byte, error) {
	if b.keys == nil {
		return nil, fmt.Errorf("%s contains no keys", b.path)
	}
	return openKeys(b.keys, passphrase)
}

// KeysFor decrypts the cluster's keys in a scheduled backup. It returns nil if the backup has none.
func (b *Backup) KeysFor(id *Identity) ([]byte, error) {
	if b.keys == nil {
		return nil, nil
	}

	plain, err := id.decrypt(bytes.NewReader(b.keys))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", b.path, err)
	}
	return io.ReadAll(io.LimitReader(plain, maxKeys))
}

// pairFunc receives a key-value pair of a shard's snapshot; see [shard.ReadCut].
type pairFunc func(id store.ShardID, kind store.Kind, key, value []byte) error

// imageFunc receives an image file that matches its record.
type imageFunc func(f images.File, data []byte) error

// scan reads and verifies all files, and fills in b. The callbacks may be nil.
func (b *Backup) scan(ctx context.Context, progress func(Progress), pair pairFunc, putImage imageFunc) error {
	src, err := b.open(ctx)
	if err != nil {
		return err
	}
	s := &scanner{
		ctx:      ctx,
		src:      src,
		seen:     newLedger(),
		pair:     pair,
		progress: progress,
		cuts:     map[store.ShardID]shard.CutInfo{},
		images:   imageDigests{},
		putImage: putImage,
	}
	if b.cuts != nil {
		s.done.Total = len(b.cuts)
	}
	err = s.run()
	if err = errors.Join(err, src.Close()); err != nil {
		return err
	}
	if b.Manifest, err = s.seen.manifest(); err != nil {
		return err
	}
	b.keys = s.keys
	return cmp.Or(b.compare(s.cuts), s.images.checkMissing(b.Manifest.Images.Missing), s.seen.checkImages(&b.Manifest))
}

// compare checks the snapshots against the manifest and against each other.
func (b *Backup) compare(cuts map[store.ShardID]shard.CutInfo) error {
	b.cuts = map[shard.Producer]shard.CutInfo{}
	for i := range b.Manifest.Cuts {
		c := &b.Manifest.Cuts[i]
		info, ok := cuts[c.shard().ID()]
		if !ok || info.Applied != c.Applied || info.Epoch != c.Epoch || info.First != c.First || info.Head != c.Head {
			return fmt.Errorf("the snapshot of %v does not match %s", c.shard(), manifestName)
		}
		b.cuts[c.shard().producer()] = info
	}
	if len(cuts) != len(b.cuts) {
		return fmt.Errorf("the backup contains %d shards, but %d are listed in %s", len(cuts), len(b.cuts), manifestName)
	}
	return shard.CheckCuts(b.cuts)
}

// scanner reads a backup's files sequentially.
type scanner struct {
	ctx      context.Context
	src      files
	seen     *ledger
	pair     pairFunc
	progress func(Progress)
	done     Progress
	cuts     map[store.ShardID]shard.CutInfo
	keys     []byte
	images   imageDigests
	putImage imageFunc

	name string // of the current file
	file io.Reader
	end  error // the error from src.next; io.EOF after the last file
	sum  hash.Hash
	size int64
}

func (s *scanner) run() error {
	s.open()
	for s.end == nil {
		m := partPattern.FindStringSubmatch(s.name)
		var err error
		if m != nil {
			err = s.cut(m[1])
		} else {
			err = s.small()
		}
		if err != nil {
			return err
		}
	}
	if errors.Is(s.end, io.EOF) {
		return nil
	}
	return s.end
}

// open advances to the next file.
func (s *scanner) open() {
	s.name, s.file, s.end = s.src.next()
	s.sum = sha256.New()
	s.size = 0
}

// shut records the current file, which has been read to its end, and advances to the next one.
func (s *scanner) shut() error {
	f := File{s.name, s.size, hex.EncodeToString(s.sum.Sum(nil))}
	s.open()
	return s.seen.add(f)
}

// small reads a file that is not part of a snapshot.
func (s *scanner) small() error {
	data, err := io.ReadAll(io.LimitReader(s.file, limit(s.name)+1))
	if err != nil {
		return fmt.Errorf("%s: %w", s.name, err)
	}
	if int64(len(data)) > limit(s.name) {
		return fmt.Errorf("%s is too large", s.name)
	}
	if s.name == keysName {
		s.keys = data
	}
	if f, ok := parseImageName(s.name); ok {
		err = s.image(f, data)
	} else {
		err = s.seen.note(s.name, data)
	}
	s.open()
	return err
}

// cut reads all parts of a shard's snapshot.
func (s *scanner) cut(stem string) error {
	parts := &partReader{s: s, stem: stem}
	src := bufio.NewReaderSize(parts, 64<<10)
	head, err := src.Peek(10)
	if err != nil {
		return fmt.Errorf("%s: the snapshot has no header: %w", stem, err)
	}
	id := store.ShardID(binary.BigEndian.Uint16(head[8:]))
	if _, twice := s.cuts[id]; twice {
		return fmt.Errorf("%s: the shard appears twice", stem)
	}
	service, _, _ := strings.Cut(stem, "-")
	info, err := shard.ReadCut(src, id, func(kind store.Kind, key, value []byte) error {
		if err := s.images.collect(service, kind, key, value); err != nil || s.pair == nil {
			return err
		}
		return s.pair(id, kind, key, value)
	})
	if err != nil {
		return fmt.Errorf("%s: %w", stem, err)
	}
	s.cuts[id] = info
	s.done.Shards++
	if s.progress != nil {
		s.progress(s.done)
	}
	return nil
}

// partReader concatenates the parts of a shard's snapshot.
type partReader struct {
	s    *scanner
	stem string
	part int
}

func (p *partReader) Read(b []byte) (int, error) {
	for {
		if p.s.end != nil {
			return 0, io.EOF
		}
		if p.s.name != fmt.Sprintf("%s/%s.%06d.cut", shardsDir, p.stem, p.part) {
			if p.part > 0 {
				return 0, io.EOF // the next shard starts here
			}
			return 0, fmt.Errorf("%s comes before the first part", p.s.name)
		}
		n, err := p.s.file.Read(b)
		p.s.sum.Write(b[:n])
		p.s.size += int64(n)
		p.s.done.Bytes += int64(n)
		switch {
		case p.s.ctx.Err() != nil:
			return n, p.s.ctx.Err()
		case p.s.size > partSize:
			return n, fmt.Errorf("%s is too large", p.s.name)
		case n > 0:
			if p.s.progress != nil {
				p.s.progress(p.s.done)
			}
			return n, nil
		case errors.Is(err, io.EOF):
			p.part++
			if err := p.s.shut(); err != nil {
				return 0, err
			}
		case err != nil:
			return 0, fmt.Errorf("%s is corrupt: %w", p.s.name, err)
		}
	}
}
