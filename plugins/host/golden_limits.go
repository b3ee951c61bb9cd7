package host

import (
	"ticketing/domain"
	"ticketing/plugins/javascript"
)

// goldenFuel is the total fuel for a module's golden tests, including instance starts. It lasts a few seconds.
const goldenFuel = 2_000_000_000

// largeGoldenFuel replaces goldenFuel for a module with large limits.
const largeGoldenFuel = 10 * goldenFuel

func goldenFuelFor(m domain.Manifest) uint64 {
	if HasLargeLimits(m) {
		return largeGoldenFuel
	}
	return goldenFuel
}

// TestLimits returns the limits that tests grant in place of an operator: the fuel that the manifest requests. An
// operator can grant fuel only to a version that has passed its tests.
func TestLimits(m domain.Manifest) domain.RuleLimits {
	return domain.RuleLimits{Fuel: m.Limits.Fuel, InitFuel: m.Limits.InitFuel}
}

// closeRunner closes a runner from newGoldenRunner, but keeps a script's instance for the next test. The engine
// restores its heap for each item, so that instance is as good as a fresh one, and a start can cost more than all tests.
func (v *testedVersion) closeRunner(s *standaloneRunner) {
	if javascript.IsScript(v.manifest) && HasLargeLimits(v.manifest) {
		v.spare = s.runner.giveUpInstance()
	}
	s.close()
}

// closeSpare closes the instance that closeRunner has kept, if there is one.
func (v *testedVersion) closeSpare() {
	if v.spare != nil {
		v.spare.close()
		v.spare = nil
	}
}
