package wire

import "ticketing/domain"

// Formats returns the cluster formats that this binary reads and writes. A release that stores or sends data that its
// predecessor would misread must add a format, and write such data only once the cluster uses it. See [EntryHeader].
func Formats() domain.Formats {
	return domain.Formats{Oldest: domain.FirstFormat, Newest: newestFormat}
}
