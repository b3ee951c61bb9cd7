//go:build linux

package markdown

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"ticketing/domain"
)

// dear are beginnings of texts that cost a parser more than their length if nobody takes care.
var dear = []string{">", "> ", "- ", "-\n", "1. ", "- a\n  ", "[", "]", "[]", "[a](", "[a](<", "[a](b \"", "[a](b (",
	"![", "[a][", "[a](b)", "*a", "*a*", "*a_", "a**b", "_a*", "**a*", "`", "`a``", "<", "<a:", "\\", "&", "&#", "http://", "http://a<",
	"a\n", "\n", "#", "# a\n", "```\n", "~~~", "a  \n", ">a\n", ">-\n", "((", "https://a.example/(", "é*",
	"    a\n", "\t", "1. a\n", "1.\n", "[a](http://b \"c\")", "![a](b)", "http://a，", "http://あ ", "*http://a/", "a**", "> א\n",
	"http://a/)", "a://", "www.", "www.a.b ", "(www.a.b/", "*www.a.b/*(", "[a](/b)", "---\n", "a\n---\n", "--- a\n",
	"|| ", "||a ", "||a|| ", "あ||",
	":", " :a", ":x:", "~~a", "a~~", "~", "|", "a|\n-|\n", "-|\n", "|a\n", "a|a\n-|-\n`\\|`|"}

// longest repeats the beginning of a text until that is as long as any may be.
func longest(beginning string) string {
	return strings.Repeat(beginning, domain.MaxBody/len([]rune(beginning)))
}

// No text costs much more than others of its length: without the bounds some take seconds. What counts is the
// processor's time of this thread, beside that of an ordinary text: it does not matter what else the machine does.
func TestDearTexts(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	cost := func(text string) time.Duration {
		began := used(t)
		Text(text)
		HTML(text)
		return used(t) - began
	}
	cost(longest("a\n")) // makes the parser
	usual := cost(longest("a\n"))
	for _, c := range dear {
		took := cost(longest(c))
		for try := 1; try < 5 && took > 10*usual; try++ { // one measurement can include a garbage collection
			took = cost(longest(c))
		}
		if took > 10*usual {
			t.Errorf("%q, again and again, takes %v, and lines of one letter %v", c, took, usual)
		}
	}
}

// used reads the thread's CPU clock. Getrusage would be up to a scheduler tick behind, which is longer than most texts
// take.
func used(t *testing.T) time.Duration {
	t.Helper()
	var now unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &now); err != nil {
		t.Fatal(err)
	}
	return time.Duration(now.Nano())
}

func BenchmarkDear(b *testing.B) {
	for _, c := range dear {
		text := longest(c)
		b.Run(fmt.Sprintf("%q", c), func(b *testing.B) {
			for b.Loop() {
				Text(text)
				HTML(text)
			}
		})
	}
}
