package account

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"io"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The 10,000 most used passwords, and of the 47,000 that follow all of 8 characters or more, from data/passwords.txt
// of zxcvbn (https://github.com/dropbox/zxcvbn, commit 67c4ece, under the licence beside it), with some of our own; in
// lower case, one a line.
//
//go:embed common_passwords.txt.gz
var commonPasswords []byte

// common is the list, which is read when the first password is checked.
var common = sync.OnceValue(func() map[string]struct{} {
	words := make(map[string]struct{}, 24_000)
	r, err := gzip.NewReader(bytes.NewReader(commonPasswords))
	if err != nil {
		panic(err) // our own file
	}
	text, err := io.ReadAll(r)
	if err != nil {
		panic(err)
	}
	for line := range strings.Lines(string(text)) {
		words[strings.TrimSpace(line)] = struct{}{}
	}
	return words
})

func isCommon(word string) bool { _, ok := common()[word]; return ok }

// CheckPassword reports what is wrong with a password for a new account, as Invalid. It has least characters or more.
func CheckPassword(password, email string, least int) error {
	return newPasswords(&edge.Config{PasswordMin: least}).check("password", password, email)
}

// check reports what is wrong with a new password, as Invalid about the named field. Nothing is trimmed or cut off.
// about is what anybody knows of the account: its address, and the name of its owner.
func (p *Passwords) check(field, password string, about ...string) error {
	low := strings.ToLower(normal(password))
	n := utf8.RuneCountInString(low)
	switch {
	case n < p.least || utf8.RuneCountInString(password) > domain.MaxPassword || !utf8.ValidString(password):
		code := domain.CodeTooLong
		if n < p.least {
			code = domain.CodeTooShort
		}
		return code.Field(field, "The password must be %d to %d characters.", p.least, domain.MaxPassword)
	case isFirst(low):
		return domain.CodeWeak.Field(field,
			"This password is too easy to guess. Choose another.")
	case saysLittleBut(low, append(append(about, p.site...), web.Product)):
		return domain.CodeWeak.Field(field,
			"This password is too similar to your name, your email address or the site name. Choose another.")
	}
	return nil
}

// isFirst looks a password up, also without digits and signs at the end, and refuses runs of one character and of
// neighbours.
func isFirst(low string) bool {
	if isCommon(low) {
		return true
	}
	if stem := strings.TrimRight(low, "0123456789!?.,*#$-_ "); len(stem) >= 4 && isCommon(stem) {
		return true
	}
	same := true
	up := true
	down := true
	for i := 1; i < len(low); i++ {
		same = same && low[i] == low[i-1]
		up = up && (low[i] == low[i-1]+1 || (low[i] == '0' && low[i-1] == '9'))
		down = down && low[i]+1 == low[i-1]
	}
	return same || up || down
}

// saysLittleBut reports whether fewer than four letters are left of a password without the words that anybody would
// guess.
func saysLittleBut(low string, about []string) bool {
	rest := low
	for _, text := range about {
		text = strings.ToLower(normal(text))
		local, _, _ := strings.Cut(text, "@")
		for _, word := range append([]string{text, local}, strings.FieldsFunc(local, notLetter)...) {
			if utf8.RuneCountInString(word) > 2 {
				rest = strings.ReplaceAll(rest, word, " ")
			}
		}
	}
	letters := 0
	for _, r := range rest {
		if unicode.IsLetter(r) {
			letters++
		}
	}
	return rest != low && letters < 4
}

func notLetter(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }
