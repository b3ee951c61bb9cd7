package rules

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/pages/schemaform"
	"ticketing/internal/rules/ruleconfig"
)

// settingsForm is the form that is generated from a plugin's config schema.
type settingsForm struct {
	*schemaform.Form
	version   *domain.PluginVersion
	Unmatched []schemaform.Edit // edits of a stale form whose fields are gone
}

// settingsOf builds the form for a rule's current settings. It returns nil if no version may run, or if its schema
// describes no settings.
func (g *Handlers) settingsOf(c *edge.Call, p *pluginCard) *settingsForm {
	v, config, _ := g.currentSettings(c, p) // a missing config is what the form is for
	if v == nil {
		return nil
	}
	texts := builtinTextOf(v)
	linkLists := p.Judges() && slices.Contains(v.Manifest.Capabilities, "match") // the list pages need an active rule
	lists := ruleconfig.Lists(config)
	form, err := schemaform.New(v.Manifest.Config, config, func(path []string, f *schemaform.Field) {
		texts.apply(path, f)
		switch {
		case len(path) == 1 && path[0] == "namedLists": // maintained by the server
			f.Kind = schemaform.Hidden
		case len(path) == 1 && p.HasConditions() && f.Kind != schemaform.Checkbox: // edited in the rule builder
			f.Kind = schemaform.Hidden
		case len(path) == 1 && path[0] == "match" && f.Kind == schemaform.ReadOnly && linkLists && len(lists) > 0:
			p.linkAllLists(lists, f)
		case linkLists:
			p.linkList(lists, path, f)
		}
	})
	if err != nil || len(form.Root.Fields) == 0 {
		return nil
	}
	return &settingsForm{Form: form, version: v}
}

// linkAllLists replaces the field for match sets that the schema does not describe with a link to their lists' page.
func (p *pluginCard) linkAllLists(lists []ruleconfig.List, f *schemaform.Field) {
	var names []string
	for _, l := range lists {
		names = append(names, l.Name+": "+listSize(l))
	}
	f.Title = "Words and domains"
	f.Description = strings.Join(names, "; ")
	f.URL = p.URL("/lists")
}

func listSize(l ruleconfig.List) string {
	if l.Stored != "" {
		return "long list"
	}
	return web.Count(len(l.Entries), strings.TrimSuffix(l.Kind, "s"), l.Kind)
}

// linkList replaces the field for a word or domain list with a link to the list's page, which handles long lists,
// files and invalid entries.
func (p *pluginCard) linkList(lists []ruleconfig.List, path []string, f *schemaform.Field) {
	if len(path) < 2 || path[0] != "match" || path[1] == schemaform.NewItem {
		return
	}
	kind := strings.Join(path[2:], "/")
	if kind == "" && f.Kind != schemaform.Group { // a set that is just an array of words
		kind = ruleconfig.Words
	}
	if kind != ruleconfig.Words && kind != ruleconfig.Domains {
		return
	}
	i := slices.IndexFunc(lists, func(l ruleconfig.List) bool {
		return strconv.Itoa(l.Set) == path[1] && l.Kind == kind
	})
	if i < 0 {
		f.Kind = schemaform.Hidden
		return
	}
	f.Kind, f.URL = schemaform.ReadOnly, p.URL("/lists", "list", lists[i].Name, "kind", kind)
	f.Description = listSize(lists[i])
}

var errNoSettingsForm = domain.Errorf(domain.Conflict, "This plugin has no settings form. Edit its config as JSON instead.")

// SettingsForm saves the generated settings form, and turns the rule on if it is off.
func (g *Handlers) SettingsForm(c *edge.Call) error {
	top, err := g.pluginTop(c, "")
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	settings := g.settingsOf(c, &top.pluginCard)
	if settings == nil {
		return errNoSettingsForm
	}
	settings.Unmatched = settings.Fill(f.Values)
	notice, err := g.saveSettings(c, &top, settings, f)
	if err == nil {
		return web.RedirectWithFlash(c, top.URL(""), notice)
	}
	return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
		page, err := g.pluginView(c)
		if err != nil {
			return err
		}
		// The form must carry the ETag of the config that it shows, even if the rule has changed again since.
		page.pluginTop = top
		page.Settings = settings
		return g.renderPlugin(c, status, page, fs)
	})
}

func (g *Handlers) saveSettings(c *edge.Call, p *pluginTop, s *settingsForm, f *edge.Form) (notice string, err error) {
	etag, err := edge.FormVersion(f)
	if err != nil {
		return "", err
	}
	config, changed := s.Config()
	switch {
	case len(s.Unmatched) > 0 || (etag != p.ETag() && (changed || !p.Judges())):
		return "", domain.Errorf(domain.Precondition, "Someone else changed this rule after you opened the page, so "+
			"nothing was saved. The form now shows their changes together with yours. Review it, then save again.")
	case len(s.Errors()) > 0:
		return "", s.fieldErrors()
	case !changed && p.Judges():
		return "rule-unchanged", nil
	}
	notice = "rule-saved"
	if !p.Judges() {
		notice = "rule-on"
	}
	err = g.sendChange(c, p.activation(s.version, config, etag))
	if e, ok := web.AsError(err); ok && e.Kind == domain.Invalid {
		return "", s.explain(e)
	}
	return notice, err
}

// schemaError matches the plugin host's error for a config that violates the schema.
var schemaError = regexp.MustCompile(`(?s)is invalid at (/.*?)(?: \(line [^)]*\))?: (.+)`)

// explain moves the server's reason for refusing a config to the field that it is about, or else above the form.
func (s *settingsForm) explain(e *domain.Error) error {
	message := e.Msg
	if len(e.Fields) > 0 {
		message = e.Fields[0].Message
	}
	if m := schemaError.FindStringSubmatch(message); m != nil && s.Reject(m[1], m[2]) {
		return s.fieldErrors()
	}
	return domain.Errorf(domain.Invalid, "%s", message)
}

func (s *settingsForm) fieldErrors() error {
	var fields domain.Fields
	for _, f := range s.Errors() {
		fields.Add(f.Name, "%s: %s", f.Title, f.Error)
	}
	return fields.Err()
}
