package rules

import "fmt"

// moduleTooLarge explains an upload that is refused before it is read.
func (g *Handlers) moduleTooLarge() string {
	return fmt.Sprintf("A module can have at most %d KiB. To allow more, raise the setting rules.module_size.",
		g.Config.ModuleSize>>10)
}
