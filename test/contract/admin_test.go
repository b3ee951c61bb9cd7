package contract

import (
	"github.com/chromedp/chromedp"
)

// confirms clicks the summary of a destructive action, confirms the dialog, and waits for the next page.
func (b *tab) confirms(summary, to string) {
	b.t.Helper()
	b.run(chromedp.Click(chromedp.CSS(summary), chromedp.NodeVisible))
	b.goes("dialog.confirm button:not([type=button])", to)
}
