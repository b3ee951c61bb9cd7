package host

import (
	"errors"
	"os"
	"sync/atomic"
	"time"

	"ticketing/plugins/host/memimage"
	"ticketing/plugins/javascript"
)

const (
	// minImageBytes is the least memory for which a script gets an image. A short script has 1.3 MiB, and would gain
	// little from a file.
	minImageBytes = 2 << 20

	// While a script has an instance, the pool counts this fraction of its image, for the pages that calls keep reading.
	imageResidentDivisor = 4
	// Otherwise, the image needs no RAM. The pool still counts this fraction, which bounds the files.
	imageStoredDivisor = 32

	// mappedOverhead is an allowance for what a call writes outside the heap: the stack, the cards, the input, and new
	// objects in the memory that the start has left free.
	mappedOverhead = 256 << 10
)

// A scriptImage is a file with a script's memory after its start. It contains the rule's configuration, but no item.
type scriptImage struct {
	*memimage.Image
	pool     *instancePool // counts it
	refs     atomic.Int32  // from instances, from an entry of the pool, and from calls that are about to restore it
	mappings atomic.Int32
}

func (im *scriptImage) residentBytes() int64 { return int64(len(im.Bytes()) / imageResidentDivisor) }

// sharedBytes returns the RAM that a snapshot's instances need together, beside their own. s may be nil.
func (s *snapshot) sharedBytes() int64 {
	if s == nil || s.image == nil {
		return 0
	}
	return s.image.residentBytes()
}

// retain keeps a snapshot's image open until release. Both do nothing if there is no snapshot or no image.
func (s *snapshot) retain() {
	if s != nil && s.image != nil {
		s.image.refs.Add(1)
	}
}

func (s *snapshot) release() {
	if s != nil && s.image != nil && s.image.refs.Add(-1) == 0 {
		s.image.Close()
	}
}

// imageRetryDelay is the time after a failed write in which no image is written.
const imageRetryDelay = time.Minute

// imageDir returns the directory for a new image, or "" if the disk cannot take one now. Options.ImageDir must be set.
func (h *Host) imageDir() string {
	if h.clock() < h.nextImage.Load() {
		return ""
	}
	return h.opts.ImageDir()
}

// LacksDiskForImages reports whether large scripts that start now cannot share their memory, because of the disk.
func (h *Host) LacksDiskForImages() bool { return h.writesImages() && h.imageDir() == "" }

func (h *Host) writesImages() bool { return memimage.Supported && h.opts.ImageDir != nil }

// canGetImage reports whether a snapshot, which may be nil, lacks an image that the disk can take now.
func (h *Host) canGetImage(s *snapshot) bool { return s != nil && s.lacksImage && h.imageDir() != "" }

// shareMemory replaces a large script's instance that has seen no item with one that maps an image. It returns the same
// instance if that is not possible, for example on a full disk.
func (in *instance) shareMemory(h *Host, v *version) *instance {
	if !in.wantsImage() || !h.writesImages() {
		return in
	}

	mapped, err := in.restoreFromImage(h, v)
	if err != nil {
		if !in.snapshot.lacksImage { // then no other instance has it yet
			in.snapshot.lacksImage = true
			h.opts.Log.Debug("a script's instances cannot share their memory", "err", err)
		}
		return in
	}

	mapped.meter.fuel.Set(in.meter.fuel.Get()) // the caller still reads the fuel of the start
	in.close()
	return mapped
}

func (in *instance) wantsImage() bool { return in.snapshot != nil && in.memory.Size() >= minImageBytes }

// imageBytes returns how much of a started script's memory its image needs. The heap follows the payload, and is
// followed by the engine's copy of it. The image takes the place of that copy.
func (in *instance) imageBytes(v *version) int {
	heap := javascript.PayloadAddress + len(v.payload) + 8 // at the latest, after its alignment
	size := int(in.memory.Size())
	return min(((heap+size)/2/pageSize+1)*pageSize, size)
}

func (in *instance) restoreFromImage(h *Host, v *version) (_ *instance, err error) {
	dir := h.imageDir()
	if dir == "" {
		return nil, errors.New("the disk is too full, or a recent write has failed")
	}
	defer func() {
		if err != nil {
			h.nextImage.Store(h.clock() + int64(imageRetryDelay))
		}
	}()

	scriptCards.Clear(in.backing.b) // or the first call would make the whole heap private
	file, err := memimage.Write(dir, in.backing.b[:in.imageBytes(v)])
	if err != nil {
		return nil, err
	}

	s := *in.snapshot
	s.segments = nil
	s.lacksImage = false
	s.image = &scriptImage{Image: file, pool: h.pool}
	s.retain()
	defer s.release()
	return s.restore(h, v)
}

// A mapping is the memory of an instance that has an image. It is outside the Go heap.
type mapping struct {
	*memimage.Memory
	image *scriptImage

	written []bool // for each page of the image, whether the instance has a private copy
	private int64  // estimates the RAM that only this instance uses, in bytes
}

func newMapping(image *scriptImage, v *version) (*mapping, error) {
	memory, err := memimage.Reserve(int(v.pages) * pageSize)
	if err != nil {
		return nil, err
	}

	m := &mapping{Memory: memory, image: image, written: make([]bool, len(image.Bytes())/os.Getpagesize())}
	m.grow(mappedOverhead)
	if image.mappings.Add(1) == 1 {
		image.pool.mappedBytes.Add(image.residentBytes())
	}
	return m, nil
}

func (m *mapping) grow(bytes int64) {
	m.private += bytes
	m.image.pool.mappedBytes.Add(bytes)
}

func (m *mapping) close() {
	m.grow(-m.private)
	if m.image.mappings.Add(-1) == 0 {
		m.image.pool.mappedBytes.Add(-m.image.residentBytes())
	}
	m.Close()
}

// restoreHeap undoes what a call has written to a script's heap. It reports false if the memory is corrupted.
func (in *instance) restoreHeap() bool {
	memory := in.backing.b
	m := in.backing.mapping
	if m == nil {
		return scriptCards.Restore(memory)
	}

	osPage := os.Getpagesize()
	return scriptCards.RestoreFrom(memory, m.image.Bytes(), func(address int) {
		if page := address / osPage; !m.written[page] {
			m.written[page] = true
			m.grow(int64(osPage))
		}
	})
}

// isDamaged reports whether the disk has failed to return a part of the instance's memory. in may be nil.
func (in *instance) isDamaged() bool {
	return in != nil && in.backing.mapping != nil && in.backing.mapping.Damaged()
}

// discardDamaged closes the runner's instance together with its image, so that the next call starts the script again.
func (r *versionRunner) discardDamaged() {
	r.host.opts.Log.Warn("failed to read a script's memory from the data directory; restarting the script",
		"rule", r.baseOutcome.Rule)
	r.host.pool.discardSnapshot(r.pooled, r.instance.snapshot)
	r.closeInstance()
}

// MappedMemory estimates the RAM that scripts need outside the Go heap, in bytes.
func (h *Host) MappedMemory() int64 { return h.pool.mappedBytes.Load() }
