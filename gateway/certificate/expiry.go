package certificate

import (
	"crypto/x509"
	"slices"
	"time"
)

// lastWeeks is when any certificate should have been renewed, however long it was good. What is made here is made anew
// before.
const lastWeeks = 21 * 24 * time.Hour

// Late reports whether a certificate should have been renewed: authorities ask for that when a third of its time is
// left.
func Late(c *x509.Certificate, now time.Time) bool {
	return c.NotAfter.Sub(now) < min(c.NotAfter.Sub(c.NotBefore)/4, lastWeeks)
}

// Ending returns those of a source's certificates that are late.
func Ending(s Source, now time.Time) []*x509.Certificate {
	return slices.DeleteFunc(s.Serving(), func(c *x509.Certificate) bool { return !Late(c, now) })
}

// Serving implements [Source].
func (f *Files) Serving() []*x509.Certificate { return []*x509.Certificate{f.Leaf()} }
