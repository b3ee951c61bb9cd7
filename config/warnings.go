package config

import "fmt"

// Warnings returns a line for each setting that is valid but probably a mistake.
func (c Config) Warnings() (warnings []string) {
	for _, origin := range c.CORSOrigins {
		if why := unmatchable(origin); why != "" {
			warnings = append(warnings, fmt.Sprintf("cors.origins: %q matches no origin: %s", origin, why))
		}
	}
	if c.Memory > 0 && c.Cache > c.Memory/2 {
		warnings = append(warnings, fmt.Sprintf("cache: %d MiB is more than half of memory (%d MiB), so a binary "+
			"built without cgo, such as the packaged one, will use a smaller cache; lower cache or raise memory",
			c.Cache, c.Memory))
	}
	return warnings
}
