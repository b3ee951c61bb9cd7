package edge

// MayOpen reports whether the page with the given route pattern exists and admits the caller. With a space, the page
// must also be one that can be opened in that space. Navigation uses MayOpen to leave out links that would be refused.
func (c *Call) MayOpen(pattern, space string) bool {
	route := c.Edge.pages[pattern]
	switch {
	case route == nil || c.Caller == nil:
		return false
	case space != "":
		who, err := c.In(space)
		return err == nil && route.Where != OnServer && route.Access.grants(who.Roles)
	case route.Where == Anywhere:
		reach, _ := c.AccessibleSpaces(route.Access) // a failed lookup hides the link
		return reach.Any()
	}
	return route.Where != InPath && route.Access.grants(c.Self().Roles)
}
