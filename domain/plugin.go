package domain

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"time"
)

// Limits of the plugin registry.
const (
	MaxModule     = 16 << 20  // the hard limit for an uploaded module, in bytes
	MaxRuleConfig = 256 << 10 // bytes of one rule's JSON config
	MaxRules      = 32        // rules in a rule set
)

// DefaultModuleSize is the default limit for an uploaded module, in bytes. Go's runtime alone takes 3 MiB.
const DefaultModuleSize = 8 << 20

var pluginName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,39}$`)

// ValidPluginName reports whether name is valid for a plugin and its rule: 1 to 40 characters from a-z, 0-9 and -,
// starting with a letter.
func ValidPluginName(name string) bool { return pluginName.MatchString(name) }

// CheckPluginName returns an Invalid error unless name satisfies [ValidPluginName].
func CheckPluginName(name string) error {
	if !ValidPluginName(name) {
		return InvalidField("name",
			"A plugin name must be 1 to 40 characters (a-z, 0-9 and -) and start with a letter.")
	}
	return nil
}

// A Digest is a SHA-256 hash. The digest of an uploaded module identifies the plugin version.
type Digest [sha256.Size]byte

// DigestOf returns the digest of a module.
func DigestOf(module []byte) Digest { return sha256.Sum256(module) }

func (d Digest) String() string { return "sha256:" + hex.EncodeToString(d[:]) }

// IsZero reports whether the digest is unset.
func (d Digest) IsZero() bool { return d == Digest{} }

// MarshalText returns "sha256:" and 64 hexadecimal digits.
func (d Digest) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText parses the output of [Digest.MarshalText]. It returns an Invalid error for any other text.
func (d *Digest) UnmarshalText(text []byte) error {
	var raw Digest
	if len(text) != 7+2*len(raw) || string(text[:7]) != "sha256:" {
		return Errorf(Invalid, "A digest must be sha256: followed by 64 hexadecimal digits.")
	}
	if _, err := hex.Decode(raw[:], text[7:]); err != nil {
		return Errorf(Invalid, "A digest must be sha256: followed by 64 hexadecimal digits.")
	}
	*d = raw
	return nil
}

// PluginVersion is an uploaded module.
type PluginVersion struct {
	Name       string       `cbor:"1,keyasint" json:"name"`
	Version    string       `cbor:"2,keyasint" json:"version"` // "v1", "v2"… in the order of upload
	Digest     Digest       `cbor:"3,keyasint" json:"digest"`
	Size       int          `cbor:"4,keyasint" json:"size"`
	State      VersionState `cbor:"5,keyasint" json:"state"`
	Builtin    bool         `cbor:"6,keyasint,omitempty" json:"builtin,omitempty"`
	UploadedBy ID           `cbor:"7,keyasint,omitzero" json:"uploadedBy,omitzero"`
	UploadedAt time.Time    `cbor:"8,keyasint" json:"uploadedAt"`
	// Reason explains why the version is rejected, quarantined or waiting.
	Reason string    `cbor:"9,keyasint,omitempty" json:"reason,omitzero"`
	Until  time.Time `cbor:"10,keyasint,omitzero" json:"until,omitzero"` // the end of a quarantine
	// Trips counts the quarantines so far. Each lasts twice as long as the previous one.
	Trips    uint32   `cbor:"11,keyasint,omitempty" json:"trips,omitzero"`
	Manifest Manifest `cbor:"12,keyasint,omitzero" json:"manifest,omitzero"` // the manifest embedded in the module
	// Signatures holds the signatures that were verified with a trusted key.
	Signatures []Signature `cbor:"13,keyasint,omitempty" json:"signatures,omitzero"`
	ChangedAt  time.Time   `cbor:"14,keyasint,omitzero" json:"changedAt,omitzero"` // the time when State last changed
	// Golden lists the golden tests that failed in the last probe.
	Golden []GoldenFault `cbor:"15,keyasint,omitempty" json:"goldenFaults,omitzero"`
	// Generation is the rule set generation in which State last changed.
	Generation uint64 `cbor:"16,keyasint,omitempty" json:"generation,omitzero"`

	// Gaps lists the limits for which the manifest requests more than a rule gets by default. The responding server
	// computes them, and they are not stored.
	Gaps []LimitGap `cbor:"-" json:"limitGaps,omitzero"`
}

// A Preset is a configuration to use for a plugin version when the caller provides none.
type Preset struct {
	Config json.RawMessage
	From   string // describes the configuration's source, for display
}

// UploadPlugin registers a module. The operator chooses Name, which may differ from the name in the manifest.
// Signatures cover Name.
type UploadPlugin struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	Name    string    `cbor:"3,keyasint"`
	Module  []byte    `cbor:"4,keyasint"`
	Builtin bool      `cbor:"5,keyasint,omitempty"`
}

// SignVersion attaches a detached signature to a version. It fails with Invalid unless a trusted key verifies the
// signature.
type SignVersion struct {
	Meta      `cbor:"1,keyasint"`
	By        Principal `cbor:"2,keyasint"`
	Name      string    `cbor:"3,keyasint"`
	Digest    Digest    `cbor:"4,keyasint"`
	Signature Signature `cbor:"5,keyasint"`
}

// ResumeVersion ends a version's quarantine early.
type ResumeVersion struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	Name   string    `cbor:"3,keyasint"`
	Digest Digest    `cbor:"4,keyasint"`
	Why    string    `cbor:"5,keyasint,omitempty"` // the reason for the history, up to 500 bytes
}

// SetSigner adds or removes a trusted public key. Removing a key also removes its signatures. If that leaves a version
// unsigned, rules that require signatures stop using it, as if it had failed too often, until it is signed again.
type SetSigner struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	Key    SignerKey `cbor:"3,keyasint"`
	Remove bool      `cbor:"4,keyasint,omitempty"`
}

// PluginService lets operators manage the plugin registry and the rule set.
type PluginService interface {
	// Upload stores a module and takes it through admission, compilation and its golden tests, committing each step. It
	// returns the version as probed, or as rejected with a reason. If the module fails the static checks, Upload
	// returns Invalid and stores nothing.
	//
	// Uploading the same bytes again returns the existing version and sets existed. This resumes processing that a
	// crash or shutdown interrupted, and retries a rejected version.
	//
	// On a server that requires signatures, an unsigned version stays admitted, with a reason. It is neither compiled
	// nor run until it is signed.
	Upload(ctx context.Context, c UploadPlugin) (v PluginVersion, existed bool, err error)
	// Plugins lists all versions, by name and then in the order of upload.
	Plugins(ctx context.Context) ([]PluginVersion, error)
	// History returns the most recent state changes of a plugin's versions, newest first.
	History(ctx context.Context, name string, limit int) ([]VersionChange, error)
	// RuleSet returns the current rule set.
	RuleSet(ctx context.Context) (RuleSet, error)
	// SetRule prepares the rule and commits the next generation. It returns once every moderation shard that this node
	// leads uses that generation.
	//
	// It returns Invalid, and changes nothing, if the module cannot be loaded, the module rejects its configuration, or
	// a new limit exceeds the maximum. It returns Conflict if the version is not probed, is quarantined or lacks a
	// required signature.
	SetRule(ctx context.Context, c SetRule) (RuleSet, error)
	// KeepList stores a long list, which configurations can then reference by its digest. List returns a stored list.
	KeepList(ctx context.Context, c KeepList) (Digest, error)
	List(ctx context.Context, d Digest) ([]byte, error)
	// Resume releases a version from quarantine, and returns the current rule set. If the quarantine had suspended the
	// rule, the version becomes active again; otherwise it goes on standby. Its next quarantine still lasts twice as
	// long. Resume returns Conflict if the version is not quarantined.
	Resume(ctx context.Context, c ResumeVersion) (RuleSet, error)
	// Sign attaches a signature to a version.
	Sign(ctx context.Context, c SignVersion) (PluginVersion, error)
	// Signers lists the trusted public keys, and SetSigner changes the list.
	Signers(ctx context.Context) ([]SignerKey, error)
	SetSigner(ctx context.Context, c SetSigner) ([]SignerKey, error)
	// Stats returns the statistics of a rule's versions, summed over all shards. Usage and Logs query every live node.
	Stats(ctx context.Context, rule string) ([]VersionStats, error)
	Usage(ctx context.Context) ([]RuleUsage, error)
	Logs(ctx context.Context, rule string, limit int) ([]RuleLog, error)
	// Preset chooses a configuration for a version. It returns the first of present that fits the version's schema, or
	// else the built-in rule's default, or else the schema's defaults. It returns Invalid if none fits.
	Preset(v PluginVersion, present ...Preset) (Preset, error)
	// Limits returns a rule's default limits, and the highest limits that an operator can set.
	Limits() (usual, most RuleLimits)
	// Effective returns the limits under which a rule runs. Try evaluates an item without side effects, using a current
	// rule or a copy with another version or configuration.
	Effective(rule Rule, m Manifest) RuleLimits
	Try(ctx context.Context, rule Rule, item *Item) (RuleOutcome, []RuleLog, error)
	// ScriptMemory reports whether the scripts that run on one item fit in this node's memory.
	ScriptMemory(ctx context.Context) (ScriptMemory, error)
}

// ScriptMemory compares what scripts need with their share of a node's memory limit, in bytes.
type ScriptMemory struct {
	Needed int64
	Share  int64 // 0 if there is no limit

	Largest  string // the rule that needs the most
	DiskFull bool   // large scripts cannot share their memory through files
}

// Exceeded reports whether some scripts must be loaded again for each item.
func (m ScriptMemory) Exceeded() bool { return m.Share > 0 && m.Needed > m.Share }

// String describes the usage in sentences.
func (m ScriptMemory) String() string {
	text := fmt.Sprintf("The scripts need %.1f MiB, and the server has %.1f MiB for them. The largest is %s.",
		float64(m.Needed)/(1<<20), float64(m.Share)/(1<<20), m.Largest)
	if m.DiskFull {
		text += " Free some disk space first, because large scripts need far less memory if they can use a file."
	}
	return text
}

// Warning returns a message with the next step, or "" if the scripts fit.
func (m ScriptMemory) Warning() string {
	if !m.Exceeded() {
		return ""
	}
	return m.String() + " Moderation is slower until they fit. Turn off a script, or raise the setting “memory”."
}
