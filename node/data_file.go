package node

// A dataFile is a small file in the data directory. It implements ownership.File.
type dataFile struct {
	n    *Node
	name string
}

func (f dataFile) Read() ([]byte, error) {
	return readFile(f.n.opts.FS, f.n.cfg.Data, f.name)
}

func (f dataFile) Write(content []byte) error {
	return writeFile(f.n.opts.FS, f.n.cfg.Data, f.name, content)
}
