package rules

import (
	"bytes"
	"encoding/json/jsontext"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// normalizeDomains normalizes the domain lists in all configs of a command, since users paste domains in many forms.
// Entries that the rule already has are left unchanged.
func normalizeDomains(cmd *domain.SetRule, r *domain.Rule) error {
	var before [][]byte
	if r != nil {
		before = append(before, r.Config, r.PrevConf)
		for _, c := range []*domain.Candidate{r.Shadow, r.Canary} {
			if c != nil {
				before = append(before, c.Config)
			}
		}
	}
	if err := normalizeConfigDomains("config", &cmd.Config, before...); err != nil {
		return err
	}
	for _, c := range []struct {
		field string
		of    **domain.Candidate
	}{{"shadow", &cmd.Shadow}, {"canary", &cmd.Canary}} {
		if *c.of == nil {
			continue
		}
		next := **c.of // copy, because the candidate may be shared with the current rule
		if err := normalizeConfigDomains(c.field, &next.Config, before...); err != nil {
			return err
		}
		*c.of = &next
	}
	return nil
}

// maxNesting limits the depth of a config from a form, as the API does for a request body. Indenting and comparing a
// config take time and memory of its size times its depth.
const maxNesting = 32

func checkNesting(field string, config []byte) error {
	d := jsontext.NewDecoder(bytes.NewReader(config), jsontext.AllowDuplicateNames(true),
		jsontext.AllowInvalidUTF8(true))
	for d.StackDepth() <= maxNesting {
		if _, err := d.ReadToken(); err != nil { // the end, or a syntax error that validation reports
			return nil
		}
	}
	return domain.InvalidField(field, "The config must not be nested more than %d levels deep.", maxNesting)
}

// normalizeConfigDomains is [understand] for one config.
func normalizeConfigDomains(field string, config *[]byte, before ...[]byte) error {
	if len(*config) == 0 || bytes.Equal(*config, []byte("null")) {
		return nil
	}
	if !slices.ContainsFunc(before, func(old []byte) bool { return bytes.Equal(old, *config) }) {
		if err := checkNesting(field, *config); err != nil {
			return err
		}
	}
	next, err := ruleconfig.Understood(*config, before...)
	if err != nil {
		return domain.InvalidField(field, "This is not a valid domain: %v.", err)
	}
	*config = next
	return nil
}
