package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/oci"
)

// installPlan describes what plugin install is about to do. It is also the command's JSON output.
type installPlan struct {
	Reference        oci.Reference         `json:"reference"` // pinned
	Name             string                `json:"name"`
	Digest           domain.Digest         `json:"digest"`   // of the module
	Manifest         domain.Manifest       `json:"manifest"` // read from the module, never from annotations
	Signatures       []checkedSignature    `json:"signatures,omitzero"`
	AlreadyInstalled bool                  `json:"alreadyInstalled"`
	Installed        *domain.PluginVersion `json:"installed,omitzero"` // nil in a dry run

	module        []byte
	publishedName string                // the name that signatures cover
	current       *domain.PluginVersion // the version to compare with; nil if there is none
}

// checkedSignature is a signature of an artifact, and whether the server accepts it.
type checkedSignature struct {
	domain.Signature
	Trusted bool `json:"trusted"`
}

// newInstallPlan validates the module without running it. If name is empty, the plugin keeps its published name.
func newInstallPlan(a *oci.Artifact, pinned oci.Reference, name string) (p *installPlan, err error) {
	p = &installPlan{Reference: pinned, Digest: domain.DigestOf(a.Module), module: a.Module}
	validator := host.New(nil, host.Options{})
	defer validator.Close()
	if p.Manifest, err = validator.Check(a.Module); err != nil {
		return nil, fmt.Errorf("%v is not a valid plugin: %s", pinned, display.OneLine(err))
	}
	if p.publishedName, err = pluginName(pinned, a.Name, p.Manifest.Name); err != nil && name == "" {
		return nil, err
	}
	p.Name = cmp.Or(name, p.publishedName)
	return p, nil
}

// compareWith picks the version to compare with: the active one, or else the newest that was not rejected.
func (p *installPlan) compareWith(versions []domain.PluginVersion) {
	for i := range versions {
		v := &versions[i]
		if v.Name != p.Name || v.State == domain.VersionRejected {
			continue
		}
		p.AlreadyInstalled = p.AlreadyInstalled || v.Digest == p.Digest
		if p.current == nil || p.current.State != domain.VersionActive {
			p.current = v
		}
	}
}

// checkSignatures verifies the artifact's signatures with the server's keys. A signature that names a trusted key but
// does not verify is an error, because the artifact is not what that key signed.
func (p *installPlan) checkSignatures(a *oci.Artifact, trusted []client.Signer) error {
	for _, s := range a.Signatures {
		checked := checkedSignature{Signature: domain.Signature{Key: s.Key, Sig: s.Sig}}
		if i := slices.IndexFunc(trusted, func(k client.Signer) bool { return k.ID == s.Key }); i >= 0 {
			if !trusted[i].Verify(s.Sig, p.Digest, p.publishedName, p.Manifest.Version) {
				return fmt.Errorf("%v: the signature by key %s (%s) is invalid; the artifact may have been altered",
					p.Reference, s.Key, trusted[i].Name)
			}
			checked.Name, checked.Trusted = trusted[i].Name, p.Name == p.publishedName
		}
		p.Signatures = append(p.Signatures, checked)
	}
	return nil
}

func (p *installPlan) trustedSignatures() []checkedSignature {
	return slices.DeleteFunc(slices.Clone(p.Signatures), func(s checkedSignature) bool { return !s.Trusted })
}

func (a *app) printInstallPlan(p *installPlan) error {
	m := &p.Manifest
	old := &p.Manifest
	replaces := "none, this is a new plugin"
	if v := p.current; v != nil {
		old = &v.Manifest
		replaces = strings.TrimSpace(v.Name+" "+v.Manifest.Version) + " (" + v.Version + ", " +
			string(v.State) + ")"
		if v.Builtin {
			replaces += ", a built-in rule"
		}
	}
	rows := [][]string{
		{"plugin", strings.TrimSpace(p.Name + " " + m.Version)},
		{"description", cmp.Or(m.Description, "none")},
		{"source", p.Reference.String()},
		{"module", fmt.Sprintf("%v, %d bytes", p.Digest, len(p.module))},
		{"on the server", replaces},
		{"fields", listChanges(old.Fields, m.Fields)},
		{"capabilities", listChanges(old.Capabilities, m.Capabilities)},
		{"limits", limitChanges(old.Limits, m.Limits)},
	}
	if host.HasLargeLimits(*m) {
		rows = append(rows, []string{"larger defaults", limitsText(host.LargeLimits())})
	}
	for _, s := range p.Signatures {
		rows = append(rows, []string{"signature", p.describeSignature(s)})
	}
	if len(p.Signatures) == 0 {
		rows = append(rows, []string{"signature", "none"})
	}
	if err := a.table(nil, rows); err != nil {
		return err
	}
	_, err := fmt.Fprintln(a.out)
	return err
}

func (p *installPlan) describeSignature(s checkedSignature) string {
	switch {
	case s.Trusted:
		return fmt.Sprintf("key %s (%s): valid", s.Key, s.Name)
	case s.Name != "":
		return fmt.Sprintf("key %s (%s): ignored, because it is valid only for the name %s", s.Key, s.Name,
			p.publishedName)
	}
	return fmt.Sprintf("key %.16s: ignored, because the server does not trust this key", s.Key)
}

// listChanges lists the requested names, and marks the differences from an earlier version.
func listChanges(before, after []string) string {
	var names []string
	for _, name := range after {
		if !slices.Contains(before, name) {
			name += " (NEW)"
		}
		names = append(names, name)
	}
	text := cmp.Or(strings.Join(names, ", "), "none")
	dropped := slices.DeleteFunc(slices.Clone(before), func(name string) bool { return slices.Contains(after, name) })
	if len(dropped) > 0 {
		text += "; no longer " + strings.Join(dropped, ", ")
	}
	return text
}

// limitChanges lists the requested limits, with their earlier values if those differ.
func limitChanges(before, after domain.RuleLimits) string {
	value := func(n uint64) string {
		if n == 0 {
			return "default"
		}
		return number(n)
	}
	var all []string
	for _, name := range domain.LimitNames() {
		if was, is := before.Get(name), after.Get(name); was != is {
			all = append(all, fmt.Sprintf("%s=%s (was %s)", name, value(is), value(was)))
		} else if is != 0 {
			all = append(all, name+"="+value(is))
		}
	}
	return cmp.Or(strings.Join(all, ", "), "the server's defaults")
}
