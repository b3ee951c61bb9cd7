// Package presets defines the rule settings for kinds of community, and plans the rule changes that give a space one of
// them. A preset is not stored: it is in effect when its plan is empty.
package presets

import (
	"slices"

	"ticketing/domain"
)

// A Preset is a set of changes to the server-wide settings of the built-in rules.
type Preset struct {
	Name, Title, Description string
	// settings are JSON values by rule and path. A rule that is listed here runs even if the server has it off. An
	// empty value removes the setting.
	settings map[string]map[string]string
	// lenient means that the settings allow more than the defaults. The strictest verdict wins, so the space's rule
	// has to replace the server-wide one.
	lenient bool
	// onlyIfOn are rules that get their settings only if the server runs them.
	onlyIfOn []string
	// off are rules that do not run in the space.
	off []string
}

// managedRule is a rule that presets change. They set or reset its paths, and keep the rest of its configuration.
type managedRule struct {
	name     string
	paths    []string
	optional bool // a preset that does not need the rule turns it off
	// builtinOnly means that presets ignore the rule if an uploaded plugin takes its place.
	builtinOnly bool
}

// allowSwearing is a setting of toxicity that its older versions lack.
const allowSwearing = "allow_swearing"

var managed = []managedRule{
	{name: "toxicity", paths: []string{"flag", "hold", allowSwearing}},
	{name: "spam", paths: []string{"rate", "points.link", "points.contact", "points.shouting", "points.repetition",
		"allow_ads"}},
	{name: "velocity", paths: []string{"author", "text"}, optional: true},
	{name: "repeat", paths: []string{"copies", "seconds"}, optional: true},
	{name: "personal-info", paths: []string{"phone", "email"}, optional: true, builtinOnly: true},
}

// Default is the preset that a new space has without any change.
const Default = "forum"

// All returns the presets in the order in which pages show them.
func All() []Preset { return []Preset{forum, chat, strict, prompts, classifieds} }

var forum = Preset{
	Name:  Default,
	Title: "Forum",
	Description: "For discussions and comment sections. Uses the server-wide settings, which by default hold insults, " +
		"strong swearing, threats, hate, spam, and more than 20 messages a minute.",
}

var chat = Preset{
	Name:     "chat",
	Title:    "Chat",
	lenient:  true,
	onlyIfOn: []string{"velocity", "repeat"},
	Description: "For games, live chat and peer support. Publishes swearing with a label, and allows capitals, " +
		"repeated short messages and 60 messages a minute. Holds insults, threats, hate and spam.",
	settings: map[string]map[string]string{
		"toxicity": {"flag": `{"profanity":80}`, "hold": `{"insult":90,"threat":85,"identity_attack":80}`,
			allowSwearing: "true"},
		"spam":     {"rate": `{"items":60,"seconds":60}`, "points.shouting": "0", "points.repetition": "0"},
		"velocity": {"author": `[{"items":60,"seconds":60}]`, "text": `[{"items":20,"seconds":60}]`},
		"repeat":   {"copies": "5", "seconds": "600"},
	},
}

var strict = Preset{
	Name:  "strict",
	Title: "Strict",
	Description: "For schools and help desks. Also holds milder rudeness and swearing, links from new authors, " +
		"phone numbers, email addresses, card and account numbers, repeated messages, and more than 5 messages a " +
		"minute. Expect a longer review queue.",
	settings: map[string]map[string]string{
		"toxicity": {"hold": `{"toxicity":70,"insult":70,"profanity":70,"threat":70,"identity_attack":70}`,
			allowSwearing: ""},
		"spam": {"points.link": "30", "points.contact": "30"},
		"velocity": {"author": `[{"items":5,"seconds":60},{"items":60,"seconds":3600}]`,
			"text": `[{"items":2,"seconds":86400}]`},
		"repeat":        {"copies": "1"},
		"personal-info": {"phone": `"hold"`, "email": `"hold"`},
	},
}

// The rate is the default's average over a longer window, so that an upload fits. One text keeps the default's limit.
var classifieds = Preset{
	Name:     "classifieds",
	Title:    "Classifieds",
	lenient:  true,
	onlyIfOn: []string{"personal-info"},
	Description: "For small ads and job offers. Publishes offers with prices, links and contact details, buyers’ " +
		"standard questions, and uploads of 200 listings in 10 minutes. Holds likely scams, insults, threats and hate.",
	settings: map[string]map[string]string{
		"spam":          {"allow_ads": "true", "rate": `{"items":200,"seconds":600}`},
		"velocity":      {"author": `[{"items":200,"seconds":600}]`, "text": `[{"items":20,"seconds":60}]`},
		"personal-info": {"phone": `"ignore"`, "email": `"ignore"`},
	},
}

// Find returns the preset with a name. An unknown name is Invalid.
func Find(name string) (Preset, error) {
	all := All()
	if i := slices.IndexFunc(all, func(p Preset) bool { return p.Name == name }); i >= 0 {
		return all[i], nil
	}
	return Preset{}, domain.InvalidField("preset", "The preset must be forum, chat, strict, prompts or classifieds.")
}
