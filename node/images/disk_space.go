package images

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
)

var errDiskLow = &domain.Error{
	Kind:       domain.Unavailable,
	Code:       domain.CodeFull,
	RetryAfter: 10 * time.Minute,
	Msg:        "The server has too little disk space for images. Try again later, or continue without the image.",
}

// hasSpaceFor reports whether enough disk space is left after writing that many bytes. A file system that does not
// report its size has enough.
func (d Directory) hasSpaceFor(bytes int64) bool {
	u, err := d.FS.GetDiskUsage(d.Path()) // which may be a volume of its own
	if err != nil {
		u, err = d.FS.GetDiskUsage(d.Data)
	}
	return err != nil || u.TotalBytes == 0 || u.AvailBytes >= uint64(bytes)+store.LowSpace(u.TotalBytes)
}

// checkDiskSpace refuses files for which the data directory has too little space, and logs when that changes.
func (s *Service) checkDiskSpace(bytes int64) error {
	low := s.bucket == nil && !s.opts.Directory.hasSpaceFor(bytes)
	switch changed := s.diskLow.Swap(low) != low; {
	case changed && low:
		s.opts.Log.Warn("disk space is low; image uploads are refused", "directory", s.opts.Directory.Path())
	case changed:
		s.opts.Log.Info("image uploads are accepted again")
	}
	if !low {
		return nil
	}
	s.Stats.DiskRefusals.Add(1)
	return errDiskLow
}
