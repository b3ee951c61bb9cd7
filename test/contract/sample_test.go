package contract

import "testing"

// A new user follows the home page from an empty server to a filled review queue, and back.
func TestSampleContentInBrowser(t *testing.T) {
	t.Parallel()
	b := serve(t, t.TempDir()).open(t)
	b.dress(1280, "light")
	b.visit("/")
	b.shows("main", "Sign in to load sample content")
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/")
	b.inspect("the offer of sample content")
	b.picture("sample-offer-light-1280")
	b.goes(`form[action="/sample"] button`, "/")
	b.shows("#feed", "Which tires for commuting in winter?")
	wait(t, "four comments are held", func() bool {
		b.visit("/")
		return b.is(`document.querySelector("#n-waiting").textContent.startsWith("4")`)
	})
	b.inspect("the home page with sample content")
	b.picture("sample-loaded-light-1280")
	b.visit("/queue/next")
	b.shows("main", "Approve comment")
	b.picture("sample-review-light-1280")
	b.visit("/")
	b.confirms(`form[action="/sample/remove"] summary`, "/")
	b.shows("main", "Load sample content")
	b.calm()
}
