package editor

import (
	"regexp"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// problem is an error that the output panel shows, and that the editor marks if it has a line.
type problem struct {
	Message      string
	Field, Label string // of the file; empty if the error is not in one
	Line         int    // from 1; 0 if unknown
}

var (
	scriptLine = regexp.MustCompile(`\brule\.js:(\d{1,7}): `)
	jsonLine   = regexp.MustCompile(`\bline (\d{1,7})\b`)
)

// locate finds the position that a message names. The field is the file that the message is about, if that is known.
func locate(field, message string) *problem {
	p := &problem{Message: message}
	match := scriptLine.FindStringSubmatch(message)
	if match != nil && (field == "" || field == "script") {
		field = "script"
		_, p.Message, _ = strings.Cut(message, match[0])
	} else {
		match = jsonLine.FindStringSubmatch(message)
	}
	for _, f := range filesOf(domain.ScriptProject{}) {
		if f.Field == field {
			p.Field = f.Field
			p.Label = f.Label
			if match != nil {
				p.Line, _ = strconv.Atoi(match[1]) // at most seven digits
			}
		}
	}
	return p
}

// problemOf returns the first error of a refused form.
func problemOf(f *web.FormErrors) *problem {
	if len(f.Fields) > 0 {
		return locate(f.Fields[0].Field, f.Fields[0].Message)
	}
	return locate("", f.General)
}

// failureOf explains why a script gave no verdict, and returns nil if it gave one.
// It moves an exception out of the logs.
func failureOf(r *domain.ScriptResult) *problem {
	if r.Outcome.Failure == "" {
		return nil
	}
	if n := len(r.Logs); n > 0 && r.Logs[n-1].Level == "error" && strings.HasPrefix(r.Logs[n-1].Text, "rule.") {
		p := locate("", r.Logs[n-1].Text) // an uncaught exception is logged last
		r.Logs = r.Logs[:n-1]
		return p
	}
	return locate("", "The script failed: "+r.Outcome.Failure+".")
}
