package wire

import (
	"maps"
	"reflect"
	"sync/atomic"
)

// A typeCache holds a value for each type. Every stored value is encoded and decoded through one, and new types are
// rare, so the map is copied on write. It is keyed by address, which is much faster to hash than an interface.
type typeCache[V any] struct{ byAddress atomic.Pointer[map[uintptr]V] }

// get returns the value for a type, and builds it on first use. build may call get, and may run more than once.
func (c *typeCache[V]) get(t reflect.Type, build func(reflect.Type) V) V {
	address := reflect.ValueOf(t).Pointer() // a type's descriptor is unique, and is never moved or freed
	if known := c.byAddress.Load(); known != nil {
		if v, ok := (*known)[address]; ok {
			return v
		}
	}

	v := build(t)
	for {
		known := c.byAddress.Load()
		grown := map[uintptr]V{address: v}
		if known != nil {
			maps.Copy(grown, *known)
		}
		if c.byAddress.CompareAndSwap(known, &grown) {
			return v
		}
	}
}
