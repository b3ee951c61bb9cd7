package edge

// AllowAlert counts a security email to an unconfirmed address, and reports whether it may be sent. Anyone can sign up
// with a stranger's address, and must not be able to flood it.
func (g *Edge) AllowAlert(email string) bool {
	return g.limits.take(g.limits.accountKey(Resets, email), g.limits.of(Resets)) == 0
}
