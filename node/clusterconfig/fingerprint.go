package clusterconfig

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/config"
	"ticketing/domain"
)

// Fingerprints summarizes the shared settings, so that two nodes can compare them. It reads the files of OpenID Connect
// client secrets.
func Fingerprints(c config.Config) domain.Fingerprints {
	c = normalize(c)
	var all domain.Fingerprints
	for _, key := range changedKeys(c, config.Default()) {
		if scopes[key] == shared {
			sum := sha256.Sum256(fmt.Appendf(nil, "%q", describe(field(&c, key).Interface())))
			all = all.With(key, [4]byte(sum[:]))
		}
	}
	return all
}

// describe returns a value's text, which must stay the same in later releases. A list is a set, except for the
// providers, whose order is that of the sign-in buttons.
func describe(value any) []string {
	switch v := value.(type) {
	case []string:
		return slices.Compact(slices.Sorted(slices.Values(v)))
	case []config.OIDCProvider:
		text, _ := json.Marshal(v) // only strings and booleans; omits empty fields, including those of later releases
		return []string{string(text)}
	}
	return []string{fmt.Sprint(value)}
}

// normalize removes the differences that have no effect: of spelling, and of the paths at which machines keep a file.
func normalize(c config.Config) config.Config {
	for _, path := range []*string{&c.SMTPCA, &c.ModelsLocal} {
		if *path != "" {
			*path = "set"
		}
	}
	for _, location := range []*string{&c.PublicURL, &c.SMTPURL, &c.S3Endpoint, &c.S3Prefix} {
		*location = strings.TrimRight(*location, "/")
	}
	if c.BackupTo != "" {
		c.BackupTo = filepath.Clean(c.BackupTo)
	}

	c.OIDCProviders = slices.Clone(c.OIDCProviders)
	for i := range c.OIDCProviders {
		p := &c.OIDCProviders[i]
		if secret, err := p.Secret(); err == nil {
			p.ClientSecret = secret
			p.SecretFile = ""
		}
	}
	return c
}
