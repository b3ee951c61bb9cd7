package node

import (
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"ticketing/actors/moderation"
	"ticketing/node/images"
)

func (n *Node) newImages() (*images.Service, error) {
	return images.New(images.Options{
		Config:    n.cfg,
		Cluster:   n.record.Cluster,
		Directory: n.imageDirectory(),
		Records:   moderation.NewImages(n.sys),
		Ownership: n.ownership,
		Now:       n.opts.Now,
		Log:       n.log,
	})
}

func (n *Node) imageDirectory() images.Directory {
	return images.Directory{FS: n.opts.FS, Data: n.cfg.Data}
}

// HasLocalImages reports whether a data directory contains image files. The node may be running.
func HasLocalImages(data string) (bool, error) {
	return images.Directory{FS: vfs.Default, Data: data}.HasFiles()
}

var (
	imagesStored  = imageMetric("uploads_total", "Images that this node has stored.")
	imageBytes    = imageMetric("upload_bytes_total", "Bytes of the image files that this node has stored.")
	imagesDeleted = imageMetric("deletions_total", "Images whose files this node has deleted.")
	imagesDamaged = imageMetric("damaged_reads_total", "Reads that found an image file missing or corrupt.")
	imagesRefused = imageMetric("disk_refusals_total", "Uploads that were refused because disk space was low.")
	imageVersions = imageMetric("retained_versions_total", "Deleted files of which the bucket keeps a version.")
	imageFailures = imageMetric("store_failures_total", "Failed operations on the bucket or the image directory.",
		"operation")
	imageBacklog = imageMetric("cleanup_lag_seconds",
		"How long the oldest image has waited for its cleanup, in the shards that this node leads.")
)

func imageMetric(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("ticketing_image_"+name, help, labels, nil)
}

func (c collector) images(out chan<- prometheus.Metric) {
	s := c.n.images
	for desc, n := range map[*prometheus.Desc]uint64{
		imagesStored:  s.Stats.Stored.Load(),
		imageBytes:    s.Stats.StoredBytes.Load(),
		imagesDeleted: s.Stats.Deleted.Load(),
		imagesDamaged: s.Stats.Damaged.Load(),
		imagesRefused: s.Stats.DiskRefusals.Load(),
		imageVersions: s.Stats.Retained.Load(),
	} {
		out <- prometheus.MustNewConstMetric(desc, prometheus.CounterValue, float64(n))
	}
	for operation, n := range s.Failures() {
		out <- prometheus.MustNewConstMetric(imageFailures, prometheus.CounterValue, float64(n), operation)
	}
	out <- prometheus.MustNewConstMetric(imageBacklog, prometheus.GaugeValue, s.Backlog(c.n.opts.Now()).Seconds())
}
