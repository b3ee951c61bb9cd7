package domain

import (
	"errors"
	"fmt"
	"time"
)

// A Kind is the machine-readable class of an error. The gateway maps kinds to HTTP status codes in
// gateway/edge/errors.go. The values are sent between nodes, so they must never be renumbered.
type Kind uint8

const (
	OK           Kind = iota // no error
	Internal                 // a server error; its message is never shown to users
	BadRequest               // the request is malformed
	Invalid                  // one or more fields are invalid; see Error.Fields
	NotFound                 // the resource does not exist, or is hidden from the caller
	Unauthorized             // the caller is not authenticated
	Forbidden                // the caller is authenticated, but lacks permission
	Conflict                 // the request conflicts with the stored state
	Precondition             // the item changed since the caller read it
	TooLarge                 // the request exceeds a size limit
	Unavailable              // the request can be retried; it may or may not have taken effect
	Reused                   // an idempotency key was reused with a different body
	Limited                  // a rate limit was exceeded
	Unsupported              // the media type is not supported
	Required                 // a required header (If-Match) is missing
)

var kindNames = [...]string{"ok", "internal", "bad request", "invalid", "not found", "unauthorized", "forbidden", "conflict",
	"precondition failed", "too large", "unavailable", "key reused", "rate limited", "unsupported media type", "precondition required"}

func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return fmt.Sprintf("kind %d", uint8(k))
}

// A FieldError describes an invalid field of a request. Field is the JSON name, or empty for the request as a whole.
type FieldError struct {
	Message string `cbor:"1,keyasint" json:"message"`
	Field   string `cbor:"2,keyasint,omitempty" json:"field,omitempty"`
	Code    Code   `cbor:"3,keyasint,omitempty" json:"code,omitempty"` // empty: CodeInvalid
}

// Error is the error type that all services return. Kind and Code are for clients to act on, Msg is for users, and Op
// and Err are for the log.
type Error struct {
	Kind       Kind          `cbor:"1,keyasint"`
	Msg        string        `cbor:"2,keyasint,omitempty"` // shown to users; never has secrets or internal details
	Fields     []FieldError  `cbor:"3,keyasint,omitempty"`
	RetryAfter time.Duration `cbor:"4,keyasint,omitempty"` // for Unavailable and Limited; 0 lets the gateway choose
	Code       Code          `cbor:"5,keyasint,omitempty"` // defaults to Kind.Code()
	Op         string        `cbor:"-"`                    // package.Function, for the log
	Err        error         `cbor:"-"`                    // the cause, for the log
}

// Error formats the operation, message, field errors and cause for the log.
func (e *Error) Error() string {
	s := e.Msg
	if s == "" {
		s = e.Kind.String()
	}
	if e.Op != "" {
		s = e.Op + ": " + s
	}
	for _, f := range e.Fields {
		s += fmt.Sprintf("; %s: %s", f.Field, f.Message)
	}
	if e.Err != nil {
		s += ": " + e.Err.Error()
	}
	return s
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Errorf returns an error of the given kind with a user-facing message.
func Errorf(kind Kind, format string, args ...any) error {
	return &Error{Kind: kind, Msg: fmt.Sprintf(format, args...)}
}

// InvalidField returns an Invalid error for one field.
func InvalidField(field, format string, args ...any) error {
	return &Error{
		Kind:   Invalid,
		Msg:    "The request is not valid.",
		Fields: []FieldError{{Message: fmt.Sprintf(format, args...), Field: field}},
	}
}

// Wrap adds an operation name to err, and should be called once per layer. If err has no [*Error] in its chain, the
// result is Internal. Wrap returns nil if err is nil.
func Wrap(op string, err error) error {
	if err == nil {
		return nil
	}
	var e *Error
	if errors.As(err, &e) {
		c := *e
		if c.Op == "" {
			c.Op = op
		} else {
			c.Op = op + ": " + c.Op
		}
		return &c
	}
	return &Error{Kind: Internal, Op: op, Err: err}
}

// KindOf returns the kind of err. It returns OK for nil, and Internal if err has no [*Error] in its chain.
func KindOf(err error) Kind {
	if err == nil {
		return OK
	}
	var e *Error
	if errors.As(err, &e) {
		return e.Kind
	}
	return Internal
}

// Fields collects field errors. The zero value is ready to use.
type Fields []FieldError

// Add appends a field error.
func (f *Fields) Add(field, format string, args ...any) {
	*f = append(*f, FieldError{Message: fmt.Sprintf(format, args...), Field: field})
}

// Say appends a field error with a specific code.
func (f *Fields) Say(code Code, field, format string, args ...any) {
	*f = append(*f, FieldError{fmt.Sprintf(format, args...), field, code})
}

// Err combines the field errors into one Invalid error. It returns nil if there are none.
func (f Fields) Err() error {
	if len(f) == 0 {
		return nil
	}
	return &Error{Kind: Invalid, Msg: "The request is not valid.", Fields: f}
}
