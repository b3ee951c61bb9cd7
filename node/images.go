package node

import (
	"ticketing/actors/moderation"
	"ticketing/node/images"
)

func (n *Node) newImages() (*images.Service, error) {
	return images.New(images.Options{Config: n.cfg, Cluster: n.record.Cluster, Directory: n.imageDirectory(),
		Records: moderation.NewImages(n.sys), Format: n.Format, Now: n.opts.Now, Log: n.log})
}

func (n *Node) imageDirectory() images.Directory {
	return images.Directory{FS: n.opts.FS, Data: n.cfg.Data}
}
