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

// secret describes a value that is read without echo, such as a password.
type secret struct {
	name  string // the flag --NAME-stdin reads the value from standard input
	most  int64  // the maximum length of that input line, in bytes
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

// minPassphrase is the minimum length of a passphrase. It can be low, because scrypt makes guessing slow.
const minPassphrase = 10

func checkPassphrase(p string) error {
	if len([]rune(p)) < minPassphrase {
		return fmt.Errorf("passphrase: must be at least %d characters long", minPassphrase)
	}
	return nil
}

// readSecret reads a secret as a line of standard input, or from a terminal without echo.
func (a *app) readSecret(s secret, fromStdin bool) (text string, err error) {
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

// readNewSecret is like readSecret, but on a terminal it asks for the secret again to confirm it.
func (a *app) readNewSecret(s secret, fromStdin bool) (string, error) {
	text, err := a.readSecret(s, fromStdin)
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
