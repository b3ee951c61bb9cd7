package rules

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// resumeView is the data of the page that confirms the end of a quarantine.
type resumeView struct {
	pluginTop
	Chosen *domain.PluginVersion // nil: the version that was named is not in quarantine
	Why    string
	Alone  bool // the quarantine has suspended the whole rule
}

// showResumeConfirmation renders the page that confirms the end of a version's quarantine.
func (g *Handlers) showResumeConfirmation(c *edge.Call, status int, f *web.FormErrors) error {
	top, err := g.pluginTop(c, "change/resume")
	if err != nil {
		return err
	}
	asked, err := c.Query("version")
	if err != nil {
		return err
	}
	out := resumeView{pluginTop: top}
	if c.Sent != nil {
		asked = c.Sent.Get("digest")
		out.Why = c.Sent.Get("why")
	}
	for i := range top.Versions {
		if v := &top.Versions[i]; v.State == domain.VersionQuarantined && (asked == "" || v.Digest.String() == asked) {
			out.Chosen = v
			out.Alone = top.Rule != nil && top.Rule.Active == v.Digest && !top.Rule.SuspendedUntil.IsZero()
			break
		}
	}
	return g.Render(c, status, "plugin_resume.html", web.View{
		Title:  "End quarantine: " + top.Name,
		Tab:    "plugins",
		Wide:   true,
		Errors: f,
		Data:   &out,
	})
}

func (g *Handlers) resumeForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	d, err := formDigest(f, "digest")
	if err == nil {
		err = g.resume(c, name, d, f.Get("why"))
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showResumeConfirmation(c, status, fs)
		})
	}
	return web.RedirectWithFlash(c, "/plugins/"+name, "resumed")
}
