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

// TestLimits returns the limits that tests grant in place of an operator: all that the manifest requests, which
// [Host.Effective] lowers to the server's maximums. An operator can grant limits only to a version that has passed its
// tests.
func TestLimits(m domain.Manifest) domain.RuleLimits { return m.Limits }

// takeMemoryTurn lets only one module at a time run its tests with more than the large limits' memory, so that
// concurrent uploads cannot add up beyond the node's memory budget. The caller must call done.
func (h *Host) takeMemoryTurn(v *version) (done func()) {
	if v.pages <= LargeLimits().MemoryPages {
		return func() {}
	}
	h.largeTests.Lock()
	return h.largeTests.Unlock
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
