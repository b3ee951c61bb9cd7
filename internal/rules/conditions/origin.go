package conditions

import (
	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
)

// FieldOrigin says where content was written.
const FieldOrigin = "origin"

// The values of [FieldOrigin].
const (
	OriginForum = ruleitem.OriginForum
	OriginSpace = ruleitem.OriginSpace
	OriginAPI   = ruleitem.OriginAPI
)

var origins = []string{OriginForum, OriginSpace, OriginAPI}

// Origins returns the values of [FieldOrigin]. Decisions record positions in this list. Callers must not modify it.
func Origins() []string { return origins }

// OriginOf returns an item's value of [FieldOrigin].
func OriginOf(item *domain.Item) string { return ruleitem.OriginOf(item) }
