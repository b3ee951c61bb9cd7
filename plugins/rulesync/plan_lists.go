package rulesync

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// planLists plans the changes of named lists. The rules must be planned first.
func (p *Plan) planLists() error {
	changes := p.Changes.writes(List)
	total := changes.Count(Create)
	for key := range p.server.objects {
		if key.Kind == List {
			total++
		}
	}
	if total > domain.MaxNamedLists {
		return fmt.Errorf("there can be at most %d lists; prune some before you add others", domain.MaxNamedLists)
	}

	for _, c := range changes {
		if c.Action == Delete {
			p.planListDeletion(c)
			continue
		}

		l := c.to.(namedList)
		text := lists.Text(l.Entries)
		change := client.NamedListChange{Kind: l.Kind, Description: l.Description, Entries: strings.Split(text, "\n")}
		if len(encode(change)) > domain.MaxListRequest {
			return p.dir.source(c.Key).errorAt(nil, fmt.Sprintf("the list exceeds %d MiB as JSON", domain.MaxListRequest>>20))
		}
		p.dryRun.Lists = append(p.dryRun.Lists,
			domain.DraftList{Name: c.Name, Kind: l.Kind, Description: l.Description, Text: text})
		p.addStep(listPhase, c, func(ctx context.Context) error {
			_, err := p.Client.SaveNamedList(ctx, c.Name, p.server.etags[c.Key], change)
			return err
		})
	}
	return nil
}

func (p *Plan) planListDeletion(c *Change) {
	for _, name := range slices.Sorted(maps.Keys(p.server.rules)) {
		r := p.server.rules[name]
		off := r.Active == ""
		if i := slices.IndexFunc(p.dryRun.Rules, func(d domain.DraftRule) bool { return d.Name == name }); i >= 0 {
			off = p.dryRun.Rules[i].Active.IsZero()
			r.Config = p.dryRun.Rules[i].Config
		}
		if _, uses := ruleconfig.Pins(r.Config)[c.Name]; uses && off {
			c.skip(Keep, "the server keeps it, so that the rule "+name+" can be turned on again")
			return
		}
	}

	p.dryRun.Lists = append(p.dryRun.Lists, domain.DraftList{Name: c.Name, Delete: true})
	p.addStep(cleanupPhase, c, func(ctx context.Context) error {
		return p.Client.DeleteNamedList(ctx, c.Name, p.server.etags[c.Key])
	})
}
