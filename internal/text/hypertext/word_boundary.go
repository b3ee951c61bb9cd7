package hypertext

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// opensWithoutSpace reports whether an element's emphasis can begin directly after a text, which must not end in a URL.
func opensWithoutSpace(before string, n *html.Node) bool {
	last, _ := utf8.DecodeLastRuneInString(before)
	if !separatesWords(last) || !isPlainPhrase(n) {
		return false
	}

	const longestURL = 2000
	word := before[max(0, len(before)-longestURL):]
	word = word[strings.LastIndexAny(word, " \n")+1:]
	return !strings.Contains(word, "://") && !strings.Contains(word, "www.")
}

// closesWithoutSpace reports whether an element's emphasis can end directly before the text that follows it.
func closesWithoutSpace(n *html.Node) bool {
	if n.NextSibling == nil || n.NextSibling.Type != html.TextNode {
		return false
	}

	next, _ := utf8.DecodeRuneInString(n.NextSibling.Data)
	return next != '(' && separatesWords(next) && isPlainPhrase(n)
}

// separatesWords reports whether a word can begin or end beside a character. Chinese and Japanese have no spaces.
func separatesWords(r rune) bool {
	return strings.ContainsRune(`("'“”„‘’«»—，。、：；！？（）「」`, r) ||
		unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// isPlainPhrase reports whether an element has only text, which begins and ends with a letter or a digit.
func isPlainPhrase(n *html.Node) bool {
	text := n.FirstChild
	if text == nil || text != n.LastChild || text.Type != html.TextNode {
		return false
	}

	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.TrimFunc(text.Data, isOther) == text.Data
}
