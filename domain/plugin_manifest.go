package domain

import (
	"encoding/json"
	"math"
	"strings"
)

// Limits of a manifest.
const (
	MaxManifest    = 256 << 10 // bytes of the custom section, golden tests included
	MaxGoldenCases = 200
	MaxDescription = 1_000 // bytes
)

// Manifest is a module's metadata, which can be read without running the module. Package plugins/abi defines its
// encoding. A module without a manifest, as in the first form of the ABI, implicitly requests every field and the host
// functions that it imports.
type Manifest struct {
	Name string `cbor:"1,keyasint,omitempty" json:"name"` // a valid plugin name
	// Version is the author's version number, such as 1.2.0.
	Version     string `cbor:"2,keyasint,omitempty" json:"version,omitzero"`
	ABI         string `cbor:"3,keyasint,omitempty" json:"abi"`                  // ticketing/1
	Description string `cbor:"4,keyasint,omitempty" json:"description,omitzero"` // one or two sentences
	// Fields lists the fields of the input frame that the module may read.
	Fields []string `cbor:"5,keyasint,omitempty" json:"fields,omitzero"`
	// Capabilities lists the host functions that the module may use.
	Capabilities []string        `cbor:"6,keyasint,omitempty" json:"capabilities,omitzero"`
	Config       json.RawMessage `cbor:"7,keyasint,omitempty" json:"config,omitzero"` // the configuration's JSON Schema
	// Limits holds the requested limits. Zero fields use the server's defaults.
	Limits RuleLimits `cbor:"8,keyasint,omitzero" json:"limits,omitzero"`
	Golden int        `cbor:"9,keyasint,omitempty" json:"golden,omitzero"` // the number of embedded golden tests
	// MatchIn is a prefilter. If it is set, the rule runs only on items that have one of its words in one of these
	// fields.
	MatchIn []string `cbor:"10,keyasint,omitempty" json:"matchIn,omitzero"`
}

// RuleLimits limits the resources of one rule. A zero field is unset. [RuleConsole.Effective] combines the limits of
// the server, the rule and the manifest.
type RuleLimits struct {
	Fuel        uint64 `cbor:"1,keyasint,omitempty" json:"fuel,omitzero"`             // per tk_eval call
	MemoryPages uint32 `cbor:"2,keyasint,omitempty" json:"memoryPages,omitzero"`      // in pages of 64 KiB
	WallMicros  uint32 `cbor:"3,keyasint,omitempty" json:"wallMicroseconds,omitzero"` // per tk_eval, with host calls
	HostCalls   uint32 `cbor:"4,keyasint,omitempty" json:"hostCalls,omitzero"`        // per tk_eval call
	CallDepth   uint32 `cbor:"5,keyasint,omitempty" json:"callDepth,omitzero"`        // nested calls in the guest
	KVBytes     uint32 `cbor:"6,keyasint,omitempty" json:"keyValueBytes,omitzero"`    // per key and its value
	InitFuel    uint64 `cbor:"7,keyasint,omitempty" json:"initFuel,omitzero"`         // per instance start
	InitMicros  uint32 `cbor:"8,keyasint,omitempty" json:"initMicroseconds,omitzero"` // per instance start
	LogBytes    uint32 `cbor:"9,keyasint,omitempty" json:"logBytes,omitzero"`         // per tk_eval call
	// OutputBytes limits the labels, detail and log of one tk_eval call.
	OutputBytes uint32 `cbor:"10,keyasint,omitempty" json:"outputBytes,omitzero"`
}

// Least returns the lower value of each limit, treating zero as unlimited.
func (l RuleLimits) Least(o RuleLimits) RuleLimits {
	return RuleLimits{
		Fuel:        minNonZero(l.Fuel, o.Fuel),
		MemoryPages: minNonZero(l.MemoryPages, o.MemoryPages),
		WallMicros:  minNonZero(l.WallMicros, o.WallMicros),
		HostCalls:   minNonZero(l.HostCalls, o.HostCalls),
		CallDepth:   minNonZero(l.CallDepth, o.CallDepth),
		KVBytes:     minNonZero(l.KVBytes, o.KVBytes),
		InitFuel:    minNonZero(l.InitFuel, o.InitFuel),
		InitMicros:  minNonZero(l.InitMicros, o.InitMicros),
		LogBytes:    minNonZero(l.LogBytes, o.LogBytes),
		OutputBytes: minNonZero(l.OutputBytes, o.OutputBytes),
	}
}

// LimitNames returns the JSON names of the fields of [RuleLimits].
func LimitNames() []string {
	return []string{"fuel", "memoryPages", "wallMicroseconds", "hostCalls", "callDepth", "keyValueBytes", "initFuel", "initMicroseconds", "logBytes", "outputBytes"}
}

// field returns a pointer to the limit with the given JSON name, in the result that matches its type. Both results are
// nil for an unknown name.
func (l *RuleLimits) field(name string) (long *uint64, short *uint32) {
	switch name {
	case "fuel":
		return &l.Fuel, nil
	case "memoryPages":
		return nil, &l.MemoryPages
	case "wallMicroseconds":
		return nil, &l.WallMicros
	case "hostCalls":
		return nil, &l.HostCalls
	case "callDepth":
		return nil, &l.CallDepth
	case "keyValueBytes":
		return nil, &l.KVBytes
	case "initFuel":
		return &l.InitFuel, nil
	case "initMicroseconds":
		return nil, &l.InitMicros
	case "logBytes":
		return nil, &l.LogBytes
	case "outputBytes":
		return nil, &l.OutputBytes
	}
	return nil, nil
}

// Get returns the limit with the given JSON name, or 0 if the name is unknown.
func (l RuleLimits) Get(name string) uint64 {
	long, short := l.field(name)
	switch {
	case long != nil:
		return *long
	case short != nil:
		return uint64(*short)
	}
	return 0
}

// Set changes the limit with the given JSON name, or returns an Invalid error if the name is unknown. A value that
// overflows a 32-bit field is clamped, and still exceeds any server's maximum.
func (l *RuleLimits) Set(name string, n uint64) error {
	long, short := l.field(name)
	switch {
	case long != nil:
		*long = n
	case short != nil:
		*short = uint32(min(n, math.MaxUint32))
	default:
		return Errorf(Invalid, "Unknown limit %q. Valid limits are %s.", name, strings.Join(LimitNames(), ", "))
	}
	return nil
}

// A LimitGap is a limit for which a module requests more than it is granted.
type LimitGap struct {
	Limit   string `json:"limit"` // one of [LimitNames]
	Asked   uint64 `json:"asked"`
	Granted uint64 `json:"granted"`
}

// Beyond lists the limits that are higher than those granted.
func (l RuleLimits) Beyond(granted RuleLimits) (gaps []LimitGap) {
	for _, name := range LimitNames() {
		if g := (LimitGap{name, l.Get(name), granted.Get(name)}); g.Asked > g.Granted {
			gaps = append(gaps, g)
		}
	}
	return gaps
}

// Within returns an Invalid error that lists the limits which exceed most, or nil if there are none.
func (l RuleLimits) Within(most RuleLimits) error {
	var f Fields
	for _, g := range l.Beyond(most) {
		f.Add("limits."+g.Limit, "The %s limit must be a number from 1 to %d, or 0 for the server default.",
			g.Limit, g.Granted)
	}
	return f.Err()
}

func minNonZero[N uint32 | uint64](a, b N) N {
	switch {
	case a == 0:
		return b
	case b == 0:
		return a
	}
	return min(a, b)
}

// A GoldenTest is a test that is embedded in a module: an item and the expected verdict.
type GoldenTest struct {
	Name   string          `json:"name"`
	Config json.RawMessage `json:"config,omitzero"` // default: the empty object
	// Lists has the entries of the named lists that Config uses. A missing list is empty.
	Lists map[string][]string `json:"lists,omitempty"`
	Item  TestItem            `json:"item"`
	Want  GoldenWant          `json:"want"`
}

// GoldenCase is the part of a [GoldenTest] that the first manifests had.
type GoldenCase struct {
	Name   string          `json:"name"`
	Config json.RawMessage `json:"config,omitzero"` // default: the empty object
	Item   GoldenItem      `json:"item"`
	Want   GoldenWant      `json:"want"`
}

// GoldenItem is the part of a [TestItem] that a [GoldenCase] has. Kind defaults to comment, and other fields to zero
// unless noted.
type GoldenItem struct {
	Kind      ItemKind `json:"kind,omitzero"`
	Title     string   `json:"title,omitzero"`
	Text      string   `json:"text"`
	Author    string   `json:"author,omitzero"`    // the author's name
	AuthorAge int64    `json:"authorAge,omitzero"` // ms
	Rev       uint32   `json:"revision,omitzero"`  // default 1
	Counts    Counts   `json:"counts,omitzero"`
	Locale    string   `json:"locale,omitzero"` // a BCP 47 tag
	// Moderator and Operator set the author's roles.
	Moderator bool `json:"moderator,omitzero"`
	Operator  bool `json:"operator,omitzero"`
	// Repeat is the number of evaluations, 1 by default. They are one second apart and share the rule's state. The
	// expected verdict applies to the last one.
	Repeat int `json:"repeat,omitzero"`

	Images *[]RuleImage `json:"images,omitzero"`
}

// GoldenWant is the expected verdict. Nil or empty fields are not compared.
type GoldenWant struct {
	Action  *Action  `json:"action,omitzero"`
	Abstain *bool    `json:"abstain,omitzero"`
	Score   *uint16  `json:"score,omitzero"`
	Code    *uint32  `json:"code,omitzero"`
	Labels  []string `json:"labels,omitzero"`
	Detail  string   `json:"detail,omitzero"`
	// An empty object expects none.
	Effects *RuleEffects `json:"effects,omitzero"`
}

// GoldenFault is a golden test that did not pass.
type GoldenFault struct {
	Case string `cbor:"1,keyasint" json:"case"`
	Want string `cbor:"2,keyasint" json:"want"`
	Got  string `cbor:"3,keyasint" json:"got"`
}
