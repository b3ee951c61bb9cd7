package contract

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"ticketing/test/testutil/hosttest"
)

// Whether the queue's sticky bar covers a part of a row's buttons depends on the window's height. The accessibility
// check must not.
func TestAccessibilityCheckIgnoresWhereStickyBarsLie(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	op := s.operator()
	retireBuiltins(t, op)
	push(t, op, "holder", hosttest.HoldAll, nil)
	for i := range 5 {
		text := map[string]string{"text": fmt.Sprint("Comment number ", i)}
		openTicket(t, op, ada.must(t, 201, "POST", "/api/posts/"+post+"/comments", text).str("id"))
	}

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.dress(360, "light")
	b.visit("/queue?kind=held")
	ask[bool](b, `document.querySelector("#waiting [name=id]").click(), scrollTo(0, 0), true`)

	// At this height, the bar leaves 10 px of the buttons in the third row.
	height := ask[float64](b, `document.querySelectorAll("#waiting .verdict button[value=approve]")[2].getBoundingClientRect().top +
		10 + document.querySelector("#waiting .chosen").offsetHeight`)
	b.run(command(emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{Width: 360, Height: int64(height), DeviceScaleFactor: 1}))
	b.inspect("the queue")
}
