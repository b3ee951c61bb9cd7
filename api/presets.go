package api

// RulePreset is a set of rule settings for a kind of community, and what applying it to a space would change.
type RulePreset struct {
	Name        string       `json:"name"` // forum, chat, strict, prompts or classifieds
	Title       string       `json:"title"`
	Description string       `json:"description"`
	InEffect    bool         `json:"inEffect"` // the space's rules have the preset's settings
	Steps       []PresetStep `json:"steps"`
}

// PresetStep is the change of one rule.
type PresetStep struct {
	Rule    string          `json:"rule"`
	Action  string          `json:"action"` // enable, replace, configure, disable, exclude or skip
	Changes []SettingChange `json:"changes"`
}

// SettingChange is one difference between two configurations, for people to read.
type SettingChange struct {
	Path    []string `json:"path"`
	Removed []string `json:"removed,omitempty"`
	Added   []string `json:"added,omitempty"`
}

// PresetChoice applies a preset to a space.
type PresetChoice struct {
	Preset string `json:"preset"`
}
