package main

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

// none is the answer that turns a feature off.
const none = "none"

var errInputEnded = errors.New("the input ended before the last answer; nothing was written")

// A question gets its answer from a flag, from the terminal, or from its default.
type question struct {
	source   string // names the flag or the environment variable in errors
	given    string // the value from source
	intro    string // shown once, before the prompt
	prompt   string
	fallback string // the default
	required bool   // a script must answer, even if there is a default
	secret   bool   // read without echo, and used exactly as typed
	accept   func(answer string) error
}

// dialog asks questions on standard error, so that standard output has only the result.
type dialog struct {
	app      *app
	fd       int
	lines    *bufio.Reader
	terminal bool // required questions can be asked
	guided   bool // optional questions are asked too
}

// newDialog returns a dialog that is guided unless the flags answer the main questions. A script therefore behaves the
// same with and without a terminal.
func newDialog(a *app, flags initFlags) dialog {
	d := dialog{app: a, lines: bufio.NewReader(a.in)}
	if flags.noInput || flags.passwordStdin {
		return d
	}

	d.fd, d.terminal = terminal(a.in)
	d.guided = d.terminal && (flags.publicURL == "" || flags.https == "" || flags.smtpServer == "")
	return d
}

// ask passes answers to q.accept until it accepts one. Only a person at the terminal gets another try.
func (d dialog) ask(q question) error {
	asks := d.guided || (d.terminal && q.required)
	if q.given == "" && asks {
		return d.askTerminal(q)
	}
	if q.given == "" && q.required {
		return fmt.Errorf("%s is required when init cannot ask on a terminal; see ticketing init --help", q.source)
	}

	if err := q.try(cmp.Or(q.given, q.fallback)); err != nil {
		return fmt.Errorf("%s: %s", q.source, oneLine(err))
	}
	return nil
}

func (d dialog) askTerminal(q question) error {
	if q.intro != "" {
		fmt.Fprintf(d.app.err, "\n%s\n", q.intro)
	}
	for {
		answer, err := d.read(q)
		if errors.Is(err, io.EOF) {
			return errInputEnded
		}
		if err != nil {
			return err
		}

		err = q.try(cmp.Or(answer, q.fallback))
		if err == nil {
			return nil
		}
		fmt.Fprintf(d.app.err, "  error: %s\n", oneLine(err))
	}
}

func (d dialog) read(q question) (string, error) {
	if q.secret {
		return d.app.hidden(d.fd, q.prompt+" (not shown): ")
	}

	prompt := q.prompt
	if q.fallback != "" {
		prompt += " [" + q.fallback + "]"
	}
	fmt.Fprint(d.app.err, prompt+": ")
	line, err := d.lines.ReadString('\n')
	if err != nil {
		fmt.Fprintln(d.app.err)
	}
	return strings.TrimSpace(line), err
}

func (q question) try(answer string) error {
	if q.secret {
		return q.accept(answer)
	}
	if !isPlainText(answer) {
		return errors.New("the answer contains a control character, such as an arrow key")
	}
	return q.accept(strings.TrimSpace(answer))
}

func isPlainText(s string) bool { return utf8.ValidString(s) && printable(s) == s }

// explain prints text that only a person in the guided dialog needs.
func (d dialog) explain(text string) {
	if d.guided {
		fmt.Fprintln(d.app.err, text)
	}
}

func (d dialog) warn(format string, args ...any) {
	fmt.Fprintf(d.app.err, "warning: "+format+"\n", args...)
}

// store returns an accept function that takes any answer.
func store(to *string) func(string) error {
	return func(answer string) error {
		*to = answer
		return nil
	}
}

// storeNonEmpty is like store, but refuses an empty answer.
func storeNonEmpty(to *string) func(string) error {
	return func(answer string) error {
		if answer == "" {
			return errors.New("an answer is required")
		}
		*to = answer
		return nil
	}
}

// isNo reports whether an answer declines a feature.
func isNo(answer string) bool {
	switch strings.ToLower(answer) {
	case none, "no", "n", "skip", "off":
		return true
	}
	return false
}
