// Package rules embeds the built-in rules. Each is a C module that uses ticketing.h, with a manifest and a default
// configuration. The README.md in each rule's directory describes its behavior and settings. plugins/buildwasm builds
// the modules.
package rules

import (
	"embed"
	"slices"
	"sync"
	"unsafe"

	"ticketing/domain"
)

// PersonalInfo is the name of the rule that finds phone numbers, email addresses, payment cards and IBANs.
const PersonalInfo = "personal-info"

// A Rule is a built-in module.
type Rule struct {
	Name   string
	Module []byte
	Digest domain.Digest     // of Module
	Config []byte            // the default configuration, as JSON
	Active bool              // active in a new cluster; otherwise only registered, for operators to activate
	Former []domain.Digest   // digests of the default configurations of earlier releases
	Limits domain.RuleLimits // initial limits, as if an operator had set them; zero means the defaults
	// Calibrated means that settings suit only the version they were chosen for: versions score or count differently.
	// An upgrade therefore leaves a rule with a custom configuration on its version.
	Calibrated bool
}

// CameWith reports whether config was the default of an earlier release, and so was not chosen by an operator.
func (r Rule) CameWith(config []byte) bool {
	return slices.Contains(r.Former, domain.DigestOf(config))
}

//go:embed */*.wasm */config.json
var files embed.FS

// toxicityModule is used in place, because reading it from files would copy its model to the heap. The linker stores
// the content once, in read-only memory.
//
//go:embed toxicity/toxicity.wasm
var toxicityModule string

// Builtin returns the built-in rules in the order in which they run. Callers must not modify their bytes.
func Builtin() []Rule { return slices.Clone(builtins()) }

// builtins reads and hashes the modules once, because they have several megabytes.
var builtins = sync.OnceValue(func() []Rule {
	toxicity := builtin("toxicity", true, "61d74d3d22ac6b7ab2874c6a9e817f5ea8bfd44df1c5a5963865516778023f4c",
		"3089d0794c366db32dd7620704bd3ac55dcdc27421c6a24981ebb65137b9f9a0")
	toxicity.Limits.Fuel = 80_000_000 // about ten times the worst case
	toxicity.Calibrated = true
	spam := builtin("spam", true, "21a19d9394b435f6fa55213ac923beb2357345ea5aa533d33e9516ab57115711",
		"44a1c8b30acd1e08f2d71a136b4f3a55596a200c038a993d143f42f77ecb8dc6",
		"a05e86192f2fc86c16d90f60082beb4f4ec81c4862917e5ce3e977052f231ae4",
		"db17020a7845280582e09e4c412efa0af85db9461aadda784ed4b96052fa16db",
		"13c0ee1bdb7f7585921b9829ca50f460eede101f0ecb89dcbbd2c917e6963f52",
		"7bb47a4a843fa258a8bc093b5e698bf92b0fded792053b1f01db25db2ed5ce11",
		"13de369df204539265d9fefb067dcd19f31977a7f77e84f61716d069abb05760",
		"2482411eb102131dea4d2d6a1e5ee67b3e5c94fb7e34247ec8da3f38aee231be")
	spam.Calibrated = true
	conditions := builtin("conditions", false)
	conditions.Limits.Fuel = 200_000_000 // a pattern costs its size times the text's length
	learned := builtin(domain.LearnedRule, false)
	learned.Limits.Fuel = 20_000_000 // about ten times the worst case
	personal := builtin(PersonalInfo, false)
	personal.Limits.Fuel = 80_000_000 // about ten times the worst case
	links := builtin("links", false, "ffad5b3adbd2e57391acfeeabbd73f0cf46ef6d21c250382deb14f01c304e468")
	links.Calibrated = true
	return []Rule{
		builtin("blocklist", true, "9f422e8b5df4150331d8d7660cff2e859b23ec96aa31f566121619df6c774c28",
			"4f1f9503ec772c7ceed96a43b8fde2f7deb9d990a7eb323bcf39f41cd91534b3",
			"a002c853c727c4ae9494aeb45d3431e952dc675bdf1fc818e3a8bf21258a28e9",
			"e3c1eb71a88754ad8a4f928ee2cdcc6804530065acda4503c530242f855c8abf",
			"788162e699096f01a7814308ad528ffb83b65e3e0298f9dfcb0d4fa16b094678"),
		spam,
		toxicity,
		links,
		builtin("repeat", false, "13185d523577589cb44cc60618f23338b09484c2fb479ad5b83cd46d09b0a622"),
		builtin("velocity", false, "2f1f10bc60351ff328dea5162128b96e900a8280d1af022b0f0c6df2137fdc92"),
		conditions, learned, personal,
	}
})

// Named returns a built-in rule. It panics if there is none of that name.
func Named(name string) Rule {
	return builtins()[slices.IndexFunc(builtins(), func(r Rule) bool { return r.Name == name })]
}

// ConfigOf returns the default configuration of a built-in module, and nil for other modules.
func ConfigOf(module domain.Digest) []byte {
	for _, b := range builtins() {
		if b.Digest == module {
			return b.Config
		}
	}
	return nil
}

// LimitsOf returns the default limits of a built-in module, and zero for other modules.
func LimitsOf(module domain.Digest) domain.RuleLimits {
	name := releasedModules[module.String()]
	for _, b := range builtins() {
		if b.Name == name || b.Digest == module {
			return b.Limits
		}
	}
	return domain.RuleLimits{}
}

// releasedModules names the modules of earlier releases that need their rule's limits. Spaces keep running them after
// an upgrade, and cannot set limits of their own.
var releasedModules = map[string]string{
	"sha256:5762f3e71a5400689807f06c88524e6ceda498af44ce9967da163fcf49922eef": "toxicity",   // 916abab
	"sha256:c854fd8de00d68f1f563f82b5ae1f145793f0d629a1bf3e30ab2c8d6709bbf47": "toxicity",   // bfddd1e7
	"sha256:1aea823e89c9466f54bc2c1c624ac6541ef8fbdb141ccd5e47959791c6300e94": "toxicity",   // c4763763
	"sha256:d689a3509a2281984e3d68b2095748b7521473a0e4ff9bcd68a80aed874f9d40": "toxicity",   // 8bd709b0
	"sha256:ecc1f79ea5a63b5cb9db3a79e9b6823f8c396abc5cea2fa6d1b41b32fc682ec3": "toxicity",   // 1b88f14d
	"sha256:9801fb857b109fec31a2be74004dd9f0464817d65cb332db865415dc3dc1139a": "toxicity",   // c0643456
	"sha256:7f154496ef096491788cd96cd8662b84bbae9a9fe12c731b4f9871f350e5682e": "conditions", // 916abab
	"sha256:5add5ab7f2b5cde8fd19af0fb56f2154230477cac0530c4d23464d5ffda67baf": "conditions", // bfddd1e7
	"sha256:6f49a91852f011b27cdfc26a413c35edf69244364c71f1cbe972ae834fda76e0": "conditions", // 8bd709b0
	"sha256:fdf7c9a26cbe20daf1cece2329c91ff6ab57ad12a6f7ceee55338381d24ec0b2": "conditions", // 1b88f14d
	"sha256:dceb1cc1a1f865f9936806800d294e49ad8c5f5ed5ac577112d9b5281118f3be": "conditions", // c0643456

	"sha256:01befa1c5b3d1b7a8d64986870289d4c9aa6b2e791205d82c31e7f65748f8f09": domain.LearnedRule, // 8bd709b0
	"sha256:f83b6c514cb0c04518e30af9a6cd3b9c191576a9c474dc9d70e44fc4b0bf527d": domain.LearnedRule, // 1b88f14d
	"sha256:ac6ef334668344a703e38dcdeadfc035417d09a4b9527aef0f48966b7dfc945f": PersonalInfo,       // 1b88f14d
}

// builtin loads a rule. former has the digests of its default configurations in earlier releases.
func builtin(name string, active bool, former ...string) Rule {
	r := Rule{
		Name:   name,
		Module: file(name + "/" + name + ".wasm"),
		Config: file(name + "/config.json"),
		Active: active,
		Former: make([]domain.Digest, len(former)),
	}
	r.Digest = domain.DigestOf(r.Module)
	for i, hex := range former {
		if err := r.Former[i].UnmarshalText([]byte("sha256:" + hex)); err != nil {
			panic("rules: " + err.Error())
		}
	}
	return r
}

// file returns an embedded file. It panics if the file is missing, which the build and the tests rule out.
func file(name string) []byte {
	if name == "toxicity/toxicity.wasm" {
		return unsafe.Slice(unsafe.StringData(toxicityModule), len(toxicityModule))
	}

	b, err := files.ReadFile(name)
	if err != nil {
		panic("rules: " + err.Error())
	}
	return b
}
