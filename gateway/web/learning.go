package web

import (
	"cmp"
	"path"

	"ticketing/gateway/edge"
)

// LearningPath lists the policies with the state of their learned models.
const LearningPath = "/moderation/learning"

// AllContent is a condition that every item meets, for a bulk action on a list of items.
const AllContent = `{"field":"kind","op":"is","value":["post","comment"]}`

// LearningURL links to a page at or below [LearningPath]. It also names the default space, because without a space
// those pages open in [Web.OnlySite].
func LearningURL(space string, segments ...string) string {
	return path.Join(LearningPath, path.Join(segments...)) + "?space=" + cmp.Or(space, edge.FirstSpaceName)
}

// OnlySite returns the space in which a server for one blog or app keeps its content, and "" on other servers.
func (g *Web) OnlySite(c *edge.Call) string {
	spaces, _ := c.Spaces() // after a failed read, the request stays in its space
	if len(spaces) == 1 && c.Self().Roles.Moderates() && g.Site().Purpose.StaffThreads() {
		return spaces[0].Slug
	}
	return ""
}
