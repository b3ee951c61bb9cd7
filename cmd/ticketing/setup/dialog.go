package setup

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"ticketing/cmd/ticketing/display"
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
	console  Console
	lines    *bufio.Reader
	terminal bool // required questions can be asked
	guided   bool // optional questions are asked too
}

// newDialog returns a dialog that is guided unless the flags answer the main questions. A script therefore behaves the
// same with and without a terminal.
func newDialog(console Console, flags Flags) dialog {
	d := dialog{console: console, lines: bufio.NewReader(console.In)}
	if flags.NoInput || flags.PasswordStdin {
		return d
	}

	d.terminal = console.IsTerminal
	d.guided = d.terminal && (flags.PublicURL == "" || flags.HTTPS == "" || flags.SMTPServer == "")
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
		return fmt.Errorf("%s: %s", q.source, display.OneLine(err))
	}
	return nil
}

func (d dialog) askTerminal(q question) error {
	if q.intro != "" {
		fmt.Fprintf(d.console.Err, "\n%s\n", q.intro)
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
		fmt.Fprintf(d.console.Err, "  error: %s\n", display.OneLine(err))
	}
}

func (d dialog) read(q question) (string, error) {
	if q.secret {
		return d.console.ReadHidden(q.prompt + " (not shown): ")
	}

	prompt := q.prompt
	if q.fallback != "" {
		prompt += " [" + q.fallback + "]"
	}
	fmt.Fprint(d.console.Err, prompt+": ")
	line, err := d.lines.ReadString('\n')
	if err != nil {
		fmt.Fprintln(d.console.Err)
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

func isPlainText(s string) bool { return utf8.ValidString(s) && display.Printable(s) == s }

// explain prints text that only a person in the guided dialog needs.
func (d dialog) explain(text string) {
	if d.guided {
		fmt.Fprintln(d.console.Err, text)
	}
}

func (d dialog) warn(format string, args ...any) {
	fmt.Fprintf(d.console.Err, "warning: "+format+"\n", args...)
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
