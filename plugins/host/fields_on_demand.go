package host

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/abi"
)

// lastTextField is the highest number of a field that plugins can search.
const lastTextField = abi.FieldID(rulefield.Type)

// maxPluginLinks is the number of links that the field links lists.
const maxPluginLinks = 200

// onDemandField is [call.field] for the fields of package rulefield. For a module that declares no field of a
// generation, the numbers of that generation are as invalid as in earlier releases, so that its decisions replay.
func (c *call) onDemandField(id uint32) (*abi.Field, abi.ErrorCode) {
	declared := c.loaded.version.declared
	if id > 0xffff {
		return nil, abi.BadArgument
	}

	spec := rulefield.ByID(rulefield.ID(id))
	if spec == nil {
		return nil, abi.BadArgument
	}
	if !declared.Has(abi.FieldID(id)) {
		c.denied |= 1 << id
		if declared.Generation() < max(abi.FieldID(id).Generation(), 1) {
			return nil, abi.BadArgument
		}
		return nil, abi.Denied
	}

	value, known := c.valueOf(spec)
	if !known {
		return nil, abi.NoEntry
	}
	return c.encodeField(spec, value), 0
}

// valueOf returns a field's value as a string, a bool, or a value for JSON. It reads the item as it was written, even
// for a rule with letter folding.
func (c *call) valueOf(spec *rulefield.Field) (value any, known bool) {
	item := c.view.item
	if c.view.original != nil {
		item = c.view.original.item
	}

	switch {
	case spec.ID == rulefield.AddedLines:
		c.charge(costNorm * comparedBytes(item))
		return spec.Text(item)
	case spec.Text != nil:
		return spec.Text(item)
	case spec.Bool != nil:
		return spec.Bool(item)
	case spec.Number != nil:
		return spec.Number(item)
	case spec.List != nil:
		list, known := spec.List(item)
		return append([]string{}, list...), known
	case spec.Map != nil:
		object, known := spec.Map(item)
		if object == nil {
			object = map[string]string{}
		}
		return object, known
	}

	switch spec.ID {
	case rulefield.Links:
		return c.linksForPlugin(), true
	case rulefield.Origin:
		return c.origin(), true
	case rulefield.LinkedAuthors:
		return conditions.LinkCountsOf(item.Signals), true
	}
	passed := conditions.NewcomerValue(conditions.FieldChallengePassed, item.Signals)
	return passed == 1, passed >= 0
}

// comparedBytes returns the size of the two sources that the field added_lines compares.
func comparedBytes(item *domain.Item) int {
	source, _ := item.TypedSource()
	if previous := signalsOf(item).PreviousSource; previous != nil {
		return len(source) + len(*previous)
	}
	return 0
}

// encodeField converts a result of valueOf to the form that a guest gets. It charges fuel for JSON.
func (c *call) encodeField(spec *rulefield.Field, value any) *abi.Field {
	f := &abi.Field{ID: abi.FieldID(spec.ID), Type: abi.TypeBytes}
	switch spec.Shape {
	case rulefield.Text:
		f.Type = abi.TypeText
		f.Text = value.(string)
	case rulefield.Word:
		f.Bytes = []byte(value.(string))
	case rulefield.Boolean:
		f.Type = abi.TypeNumber
		if value.(bool) {
			f.Number = 1
		}
	default:
		f.Bytes, _ = marshal(value) // strings and numbers cannot fail
		c.charge(costNorm * len(f.Bytes))
	}
	return f
}

// A pluginLink is an element of the field links.
type pluginLink struct {
	Host string `json:"host"`
	Path string `json:"path"`
}

// linksForPlugin returns the links that conditions test, up to maxPluginLinks.
func (c *call) linksForPlugin() []pluginLink {
	found := c.links()
	links := make([]pluginLink, min(len(found), maxPluginLinks))
	for i := range links {
		l := &found[i]
		links[i] = pluginLink{Host: l.Host(), Path: l.Path()}
	}
	return links
}

// origin returns the item's origin. It is recorded for replay, because moving a topic changes the space in its
// evidence.
func (c *call) origin() string {
	c.charge(costState)
	origins := conditions.Origins()
	n := c.recordedInput(func() int64 { return int64(slices.Index(origins, conditions.OriginOf(c.view.item))) })
	return origins[n]
}

// seesEvents reports whether the rule runs on events. A rule set does if one of its rules tests the item's type, and
// any other plugin does if it declares that field.
func (l *loadedRule) seesEvents() bool {
	if l.config.rules != nil {
		return l.config.rules.testsType
	}
	return l.version.declared.Has(abi.FieldID(rulefield.Type))
}
