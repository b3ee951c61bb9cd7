package store

// minMemTable is the size below which [Options.MaxMemory] does not shrink a memtable, in bytes.
const minMemTable = 1 << 20

// memory returns the combined budget of the block cache and two memtables per database, in bytes.
func (o *Options) memory() int64 { return o.Cache + 2*int64(o.MemTable)*int64(1+len(o.Services)) }

// fitMemory shrinks the block cache and the memtables to fit MaxMemory. The cache shrinks first, down to a fifth of
// MaxMemory.
func (o *Options) fitMemory() {
	wanted := o.memory()
	if o.MaxMemory == 0 || wanted <= o.MaxMemory {
		return
	}
	o.Cache = max(o.Cache-(wanted-o.MaxMemory), min(o.Cache, o.MaxMemory/5))
	each := uint64(o.MaxMemory-o.Cache) / uint64(2*(1+len(o.Services)))
	o.MemTable = min(o.MemTable, max(each, minMemTable))
	o.Logger.Warn("cache and memtable were reduced to fit the memory limit",
		"cache_mib", o.Cache>>20, "memtable_mib", o.MemTable>>20, "wanted_mib", wanted>>20, "allowed_mib", o.MaxMemory>>20)
}

// MemoryCapacity returns how many bytes the block cache and the memtables may take together.
func (n *Node) MemoryCapacity() int64 { return n.opts.memory() }

// MemoryInUse returns how many bytes the block cache and the memtables take now.
func (n *Node) MemoryInUse() uint64 {
	m := n.Metrics()
	return m.CacheBytes + m.MemtableBytes + m.recycledBytes
}
