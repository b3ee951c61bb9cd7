package unicode15

import (
	"testing"
	"unicode"

	"ticketing/test/testutil/assert"
)

func TestLaterCharactersAreUnassigned(t *testing.T) {
	const (
		outlinedA    = "\U0001ccd6" // which NFKC turns into A since Unicode 16
		capitalGamma = '\ua7cb'     // the uppercase of ɤ since Unicode 16
	)

	assert.Equal(t, "NFKC", NFKC.String("ﬁ"+outlinedA+"e\u0301"), "fi"+outlinedA+"é")
	assert.Equal(t, "NFKC of bytes", string(NFKC.Bytes([]byte(outlinedA))), outlinedA)
	assert.Equal(t, "the size", NFKC.PropertiesString(outlinedA).Size(), len(outlinedA))
	assert.Equal(t, "folding", string(Fold([]byte("Ä"+string(capitalGamma)))), "ä"+string(capitalGamma))
	assert.Equal(t, "the uppercase", ToUpper('ɤ'), 'ɤ')
	assert.Equal(t, "the lowercase", ToLower(capitalGamma), capitalGamma)
	assert.Equal(t, "a later letter", IsLetter(capitalGamma) || In(capitalGamma, unicode.Latin), false)
	assert.Equal(t, "an earlier letter", IsLetter('ɤ') && In('ɤ', unicode.Latin), true)
}
