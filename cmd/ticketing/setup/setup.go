// Package setup implements "ticketing init": it asks for the settings of a new single node, and then creates the node.
package setup

import (
	"context"
	"io"
	"log/slog"
	"net/url"

	"ticketing/config"
)

// Flags are the answers that were given on the command line. An empty string means that there is none.
type Flags struct {
	Config          string
	Data            string
	PublicURL       string
	HTTPS           string
	Listen          string
	TLSCert         string
	TLSKey          string
	SMTPServer      string
	SMTPUser        string
	SMTPFrom        string
	SMTPCA          string
	BackupTo        string
	BackupRecipient string
	S3Endpoint      string
	S3Region        string
	PasswordStdin   bool
	SkipChecks      bool
	NoInput         bool
}

// A Console is the command's input and output.
type Console struct {
	In         io.Reader
	Out        io.Writer
	Err        io.Writer
	IsTerminal bool // In is a terminal

	ReadHidden   func(prompt string) (string, error)   // from the terminal, without echo
	ReadPassword func(accept func(string) error) error // as a line of In
	Logger       func(config.Config) *slog.Logger
	Fatal        func(error) // ends the process after a storage error
}

// setup collects the answers for a new single node, and then creates it.
type setup struct {
	console Console
	flags   Flags
	dialog  dialog
	target  Installation

	cfg   config.Config // the answers so far; valid after each question
	site  *url.URL      // the public address
	https httpsMode

	nginxCert, nginxKey string // empty for the files that certbot writes
}

// Run asks for what the flags leave open, and creates the server. A failed run leaves nothing behind.
func Run(ctx context.Context, console Console, target Installation, flags Flags) error {
	if _, err := target.checkUnused(); err != nil {
		return err
	}

	s := &setup{
		console: console,
		flags:   flags,
		dialog:  newDialog(console, flags),
		target:  target,
		cfg:     config.Default(),
	}
	s.cfg.Data = target.Data
	s.dialog.explain("This sets up a new server in " + target.Data + ". Nothing is written before the last answer.\n" +
		"Press Enter to accept a [default], or Ctrl-C to cancel.")

	if err := s.askAddress(); err != nil {
		return err
	}
	if err := s.askHTTPS(); err != nil {
		return err
	}
	if err := s.askMail(ctx); err != nil {
		return err
	}
	if err := s.askBackups(ctx); err != nil {
		return err
	}

	if err := s.create(); err != nil {
		return err
	}
	return s.printNextSteps()
}

// change applies an answer to the settings, unless the server would refuse the result.
func (s *setup) change(apply func(*config.Config)) error {
	changed := s.cfg
	apply(&changed)
	if err := changed.Validate(); err != nil {
		return err
	}
	s.cfg = changed
	return nil
}
