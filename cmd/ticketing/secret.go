package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/term"

	"ticketing/domain"
)

// secret is a word that nobody may read on the screen.
type secret struct {
	name  string // what it is called: the flag --NAME-stdin takes it from standard input
	most  int64  // bytes of that line
	check func(string) error
}

func secretPassword() secret   { return secret{"password", 4*domain.MaxPassword + 2, checkPassword} }
func secretPassphrase() secret { return secret{"passphrase", 4096, checkPassphrase} }

func checkPassword(p string) error {
	if n := len([]rune(p)); n < domain.MinPassword || n > domain.MaxPassword {
		return fmt.Errorf("password: must be %d to %d characters long", domain.MinPassword, domain.MaxPassword)
	}
	return nil
}

// minPassphrase is short; scrypt makes guessing slow.
const minPassphrase = 10

func checkPassphrase(p string) error {
	if len([]rune(p)) < minPassphrase {
		return fmt.Errorf("passphrase: must be at least %d characters long", minPassphrase)
	}
	return nil
}

// ask reads a secret: a line of standard input, or from a terminal without echo.
func (a *app) ask(s secret, fromStdin bool) (text string, err error) {
	if fromStdin {
		text, err = bufio.NewReader(io.LimitReader(a.in, s.most)).ReadString('\n')
		if err != nil && !errors.Is(err, io.EOF) {
			return "", fmt.Errorf("%s: %w", s.name, err)
		}
		text = strings.TrimRight(text, "\r\n")
		return text, s.check(text)
	}
	fd, ok := terminal(a.in)
	if !ok {
		return "", fmt.Errorf("%s: standard input is not a terminal; use --%[1]s-stdin", s.name)
	}
	if text, err = a.hidden(fd, strings.ToUpper(s.name[:1])+s.name[1:]+": "); err != nil {
		return "", err
	}
	return text, s.check(text)
}

// askNew reads a secret that somebody has just thought of: twice, from a terminal.
func (a *app) askNew(s secret, fromStdin bool) (string, error) {
	text, err := a.ask(s, fromStdin)
	if fd, ok := terminal(a.in); err == nil && ok && !fromStdin {
		var again string
		if again, err = a.hidden(fd, "Confirm: "); err == nil && again != text {
			err = fmt.Errorf("%s: the two entries do not match", s.name)
		}
	}
	return text, err
}

func (a *app) hidden(fd int, prompt string) (string, error) {
	fmt.Fprint(a.err, prompt)
	b, err := term.ReadPassword(fd)
	fmt.Fprintln(a.err)
	return string(b), err
}
