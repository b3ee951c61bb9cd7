package tickets

import "strings"

// AppLink reports whether external content links into an app, as mygame://match/7 does. Pages show such a link as text:
// a click would let whoever sent it start any program that is installed on the moderator's computer.
func (v subjectView) AppLink() bool {
	link := strings.ToLower(v.Link)
	return v.Outside && link != "" && !strings.HasPrefix(link, "https://") && !strings.HasPrefix(link, "http://")
}
