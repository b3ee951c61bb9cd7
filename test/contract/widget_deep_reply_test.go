package contract

import (
	"fmt"
	"testing"
)

func TestWidgetNamesParentOfDeepReply(t *testing.T) {
	t.Parallel()
	b := startBlog(t, "TICKETING_LIMITS=0")
	authors := []*client{b.signUpAs("Mira"), b.signUpAs("Jonas"), b.signUpAs("Aylin")}
	var chain []reply
	parent := ""
	for i, crop := range []string{"beans", "peas", "leeks", "kale", "beets", "corn", "mint"} {
		chain = append(chain, b.publish(authors[i%3], "/deep/", parent, "Try "+crop))
		parent = chain[i].str("id")
	}
	b.publish(authors[2], "/deep/", chain[4].str("id"), "That is wrong.")

	tab := b.open(t)
	r := b.reader(t, newChromiumDriver(tab))
	r.visit("/deep/")
	r.until(`(all(".more button")[0]?.click(), article("mint") && article("wrong"))`)
	for _, width := range []int64{1280, 390} {
		tab.dress(width, "light")
		r.until(`all("li li > article").every(reply => {
			const parent = reply.closest("ol").previousElementSibling;
			const indented = reply.getBoundingClientRect().left > parent.getBoundingClientRect().left;
			return indented !== reply.querySelector(".parent a").checkVisibility();
		})`)
		tab.inspect("deep replies")
		tab.picture(fmt.Sprint("widget-deep-replies-", width))
	}

	const says = `within(%s, ".parent a")[0].textContent === %s`
	r.expect(says, "wrong", "In reply to Jonas")
	r.eval(`within("wrong", ".parent a")[0].click()`)
	r.expect(`widget.shadowRoot.activeElement === article("beets")`)

	authors[1].must(t, 204, "DELETE", commentPath(chain[4]), nil, "If-Match", "*")
	r.until(says, "wrong", "In reply to a hidden comment")
	tab.calm()
}
