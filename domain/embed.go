package domain

import (
	"slices"
	"strings"
)

// MaxEmbedOrigins limits the origins that may embed a space.
const MaxEmbedOrigins = 20

// GuestPolicy says whether visitors without an account can comment in an embedded thread.
type GuestPolicy string

// The guest policies.
const (
	GuestsOff     GuestPolicy = ""
	GuestsHeld    GuestPolicy = "held"    // a moderator reviews every guest comment that the rules do not reject
	GuestsAllowed GuestPolicy = "allowed" // the rules decide, as they do for members
)

// EmbedSettings control where a space's threads can be embedded. The default space's settings are part of [Site].
type EmbedSettings struct {
	// Origins are spelled as in a browser's Origin header, such as https://blog.example.
	Origins []string    `cbor:"1,keyasint,omitempty" json:"origins"`
	Guests  GuestPolicy `cbor:"2,keyasint,omitempty" json:"guests,omitempty"`
	// Listed includes the pages and their comments in everyone's lists, feeds and search. It needs [Format12].
	Listed bool `cbor:"1260,keyasint,omitempty" json:"listed,omitzero"`
}

// Format returns the cluster format that storing the settings needs.
func (s EmbedSettings) Format() int {
	if s.Listed {
		return Format12
	}
	return FloorFormat
}

// Allows reports whether the value of an Origin header is one of the allowed origins.
func (s EmbedSettings) Allows(origin string) bool { return slices.Contains(s.Origins, origin) }

// IsZero reports whether the settings are the defaults.
func (s EmbedSettings) IsZero() bool {
	return len(s.Origins) == 0 && s.Guests == GuestsOff && !s.Listed
}

func (s EmbedSettings) check(f *Fields) {
	if len(s.Origins) > MaxEmbedOrigins {
		f.Say(CodeTooLong, "origins", "Enter at most %d sites.", MaxEmbedOrigins)
	}
	for _, origin := range s.Origins {
		scheme, host, _ := strings.Cut(origin, "://")
		if (scheme != "http" && scheme != "https") || host == "" || len(host) > 260 ||
			strings.Trim(host, "abcdefghijklmnopqrstuvwxyz0123456789-_.:[]") != "" {
			f.Add("origins", "An origin consists of a scheme and a host, such as https://blog.example.")
			break
		}
	}
	if s.Guests != GuestsOff && s.Guests != GuestsHeld && s.Guests != GuestsAllowed {
		f.Add("guests", "The guest policy must be held or allowed, or be omitted.")
	}
}
