package perspective

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Google's APIs accept more than JSON, and clients rely on it: the curl sample of Perspective's quick start has
// unquoted names. This file follows the stream parser of protobuf 3 (json_stream_parser.cc) for the syntax. It runs
// only for a body that strict decoding has refused.

const whitespace = " \t\n\v\f\r"

// toStrictJSON rewrites unquoted names, single quotes, trailing commas, raw control characters and unknown escapes in
// strings, and numbers such as "1.". Everything else is copied, for the JSON decoder to accept or refuse.
func toStrictJSON(in []byte) []byte {
	out := make([]byte, 0, len(in)+len(in)/4)
	for in = bytes.TrimLeft(in, whitespace); len(in) > 0; in = bytes.TrimLeft(in, whitespace) {
		switch c := in[0]; {
		case c == '"' || c == '\'':
			out, in = appendString(out, in)
		case isWordByte(c):
			out, in = appendWord(out, in)
		case c == ',' && endsWith(out, `"]} `) && startsWith(in[1:], "]}"):
			in = in[1:]
		default:
			out = append(out, c)
			in = in[1:]
		}
	}
	return out
}

// endsWith reports whether the last byte of b is one of chars.
func endsWith(b []byte, chars string) bool {
	return len(b) > 0 && strings.IndexByte(chars, b[len(b)-1]) >= 0
}

// startsWith reports whether the first byte of b after whitespace is one of chars.
func startsWith(b []byte, chars string) bool {
	b = bytes.TrimLeft(b, whitespace)
	return len(b) > 0 && strings.IndexByte(chars, b[0]) >= 0
}

func isNameStart(c byte) bool { return (c|0x20 >= 'a' && c|0x20 <= 'z') || c == '_' || c == '$' }

func isWordByte(c byte) bool {
	return isNameStart(c) || (c >= '0' && c <= '9') || c == '-' || c == '+' || c == '.'
}

// appendWord moves the unquoted name, number or keyword at the start of in to out. A value gets a space after it, so
// that it cannot merge with the next one.
func appendWord(out, in []byte) (_, rest []byte) {
	n := 1
	for n < len(in) && isWordByte(in[n]) {
		n++
	}
	word, rest := in[:n], in[n:]
	if isNameStart(word[0]) && startsWith(rest, ":") {
		return append(append(append(out, '"'), word...), '"'), rest
	}
	if bytes.IndexByte(word, '.') > 0 && !jsontext.Value(word).IsValid() {
		if f, err := strconv.ParseFloat(string(word), 64); err == nil {
			word = strconv.AppendFloat(nil, f, 'g', -1, 64)
		}
	}
	return append(append(out, word...), ' '), rest
}

// appendString moves the quoted string at the start of in to out. A string without an end stays without one.
func appendString(out, in []byte) (_, rest []byte) {
	out = append(out, '"')
	for i := 1; i < len(in); i++ {
		c := in[i]
		if c == in[0] {
			return append(out, '"'), in[i+1:]
		}
		if c == '\\' && i+1 < len(in) {
			i++
			if c = in[i]; strings.IndexByte("bfnrtu", c) >= 0 {
				out = append(out, '\\', c)
				continue
			} else if c == 'v' {
				c = '\v'
			}
		}
		switch {
		case c < ' ':
			out = fmt.Appendf(out, `\u%04x`, c)
		case c == '"' || c == '\\':
			out = append(out, '\\', c)
		default:
			out = append(out, c)
		}
	}
	return out, nil
}

// An enum is the name of a protobuf enum value.
type enum string

// lenient also decodes numbers and booleans in quotes, enum values by number, and one string for a list of strings.
var lenient = json.JoinOptions(lenientOptions, json.WithUnmarshalers(json.JoinUnmarshalers(
	convert('"', func(s string) (float64, error) {
		f, err := strconv.ParseFloat(s, 64)
		if math.IsNaN(f) || math.IsInf(f, 0) {
			err = strconv.ErrRange
		}
		return f, err
	}),
	convert('"', strconv.ParseBool),
	convert('"', func(s string) ([]string, error) { return []string{s}, nil }),
	convert('0', func(number string) (enum, error) {
		if number == "0" || number == "1" { // in both enums of the API: unspecified, and the supported value
			return "", nil
		}
		return enum(number), nil
	}),
)))

// convert decodes a T from a JSON token of another kind than its own.
func convert[T any](from jsontext.Kind, parse func(string) (T, error)) *json.Unmarshalers {
	return json.UnmarshalFromFunc(func(d *jsontext.Decoder, v *T) error {
		if d.PeekKind() != from {
			return errors.ErrUnsupported // decoded as usual
		}
		token, err := d.ReadToken()
		if err == nil {
			*v, err = parse(token.String())
		}
		return err
	})
}
