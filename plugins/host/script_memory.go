package host

import "ticketing/domain"

// PoolMemory returns [Options.PoolMemory].
func (h *Host) PoolMemory() int64 { return h.pool.limit }

// ScriptMemory returns how many bytes of [Options.PoolMemory] a script needs to keep one instance. It returns 0 for
// other modules, and for a script that has not run in this host's pool.
func (h *Host) ScriptMemory(d domain.Digest) int64 {
	h.pool.mu.Lock()
	defer h.pool.mu.Unlock()
	return h.pool.scriptBytes[d]
}

// noteScriptBytes records what a script's snapshot and one of its instances take. held: mu
func (p *instancePool) noteScriptBytes(e *poolEntry, bytes int64) {
	const maxRemembered = 10_000 // every dry run can add some
	if bytes <= e.needs {
		return
	}
	if len(p.scriptBytes) >= maxRemembered {
		clear(p.scriptBytes)
		for _, other := range p.entries {
			other.needs = 0
		}
	}

	e.needs = bytes
	p.scriptBytes[e.key.script.digest] = bytes
}

// An InstanceSize describes the memory of a rule after its start, in bytes.
type InstanceSize struct {
	Memory int64 // of the guest
	// Shared estimates what a script takes of a server's pool if its instances share an image. It is 0 if they do not.
	Shared int64
}

func (in *instance) size(v *version) InstanceSize {
	size := InstanceSize{Memory: int64(in.memory.Size())}
	if in.wantsImage() {
		image := int64(in.imageBytes(v))
		size.Shared = image/imageResidentDivisor + image/imageStoredDivisor + mappedOverhead + instanceOverhead
	}
	return size
}
