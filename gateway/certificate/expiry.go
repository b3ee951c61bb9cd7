package certificate

import (
	"crypto/x509"
	"slices"
	"time"
)

// maxWarningPeriod is the longest time before expiry at which a certificate counts as overdue. Self-signed certificates
// are renewed earlier than this.
const maxWarningPeriod = 21 * 24 * time.Hour

// Late reports whether a certificate's renewal is overdue: less than a quarter of its lifetime is left, and less than
// three weeks. CAs recommend renewal when a third is left.
func Late(c *x509.Certificate, now time.Time) bool {
	return c.NotAfter.Sub(now) < min(c.NotAfter.Sub(c.NotBefore)/4, maxWarningPeriod)
}

// Ending returns the certificates of a source whose renewal is overdue.
func Ending(s Source, now time.Time) []*x509.Certificate {
	return slices.DeleteFunc(s.Serving(), func(c *x509.Certificate) bool { return !Late(c, now) })
}

// Serving implements [Source].
func (f *Files) Serving() []*x509.Certificate { return []*x509.Certificate{f.Leaf()} }
