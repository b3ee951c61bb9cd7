// Package romanize spells names in ASCII, for handles and slugs.
package romanize

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// romanized spells the Latin, Cyrillic and Greek letters that do not decompose into ASCII letters and accents.
var romanized = func() map[rune]string {
	m := map[rune]string{}
	for _, entry := range strings.Fields(`ßss æae œoe øo đd ðd þth łl ıi ħh əe ' ’
		аa бb вv гg ґg дd ђdj еe єye жzh зz иi іi јj кk лl љlj мm нn њnj оo пp рr сs тt ћc уu фf хkh цts чch џdz
		шsh щshch ъ ыy ь эe юyu яya
		αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs ςs τt υy φf χch ψps ωo`) {
		letters := []rune(entry)
		m[letters[0]] = string(letters[1:])
	}
	return m
}()

// Words returns the words of a name in lowercase ASCII letters and digits. It omits the scripts that it cannot spell.
func Words(name string) []string {
	spelled := strings.Builder{}
	for _, r := range strings.ToLower(norm.NFKD.String(name)) {
		switch latin, ok := romanized[r]; {
		case ok:
			spelled.WriteString(latin)
		case ('a' <= r && r <= 'z') || ('0' <= r && r <= '9'):
			spelled.WriteRune(r)
		case !unicode.IsMark(r):
			spelled.WriteByte(' ')
		}
	}
	return strings.Fields(spelled.String())
}
