package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
)

func (f *forum) fetch(method, url, contentType, body string) (status int, page string) {
	r := f.Do(f.t, "", method, strings.TrimPrefix(url, f.URL), body, "Content-Type", contentType)
	return r.Status, r.Body
}

func TestOneClickUnsubscribe(t *testing.T) {
	t.Parallel()
	const form, oneClick = "application/x-www-form-urlencoded", "List-Unsubscribe=One-Click"
	f := newForum(t)
	f.comment(f.bob, f.post, top, "A first reply.")
	mail := f.expect("ann: Bob replied to you · Bicycles")[0]
	link := strings.Trim(mail.Header.Get("List-Unsubscribe"), "<>")
	f.contains(mail.Text, "Unsubscribe: "+link+"\n")
	want := must(f.ann.EmailSettings(f.ctx))

	if status, page := f.fetch("GET", link, "", ""); status != 200 || !strings.Contains(page, "Replies to your posts") {
		t.Errorf("GET: %d %s", status, page)
	}
	if status, _ := f.fetch("POST", link[:len(link)-2], form, oneClick); status != 400 {
		t.Errorf("a truncated link: %d", status)
	}
	if got := must(f.ann.EmailSettings(f.ctx)); got != want {
		t.Fatalf("the settings changed to %+v", got)
	}

	must(f.Operator.RotateKeys(f.ctx))
	f.skipped.Add(int64(200 * 24 * time.Hour))
	for contentType, body := range map[string]string{form: oneClick, "multipart/form-data; boundary=b": "--b\r\n" +
		"Content-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n"} {
		if status, page := f.fetch("POST", link, contentType, body); status != 200 {
			t.Errorf("%s: %d %s", contentType, status, page)
		}
	}
	f.ann, f.bob = f.in("", f.ann), f.in("", f.bob)
	if want.Replies = "off"; must(f.ann.EmailSettings(f.ctx)) != want {
		t.Errorf("the settings are not %+v", want)
	}
	f.comment(f.bob, f.post, top, "A second reply.")
	f.comment(f.bob, f.post, top, "A reply that also mentions @ann.")
	f.expect("ann: Bob mentioned you · Bicycles")

	if _, err := f.ann.ChangeEmailSettings(f.ctx, client.EmailSettings{Replies: "weekly"}); statusCode(err) != 400 {
		t.Errorf("an unknown mode: %v", err)
	}
}

func TestUserTextStaysInert(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	post := f.publishPost(f.ann, "=?utf-8?q?Hidden?= \u202etxet", "A title with tricks.")
	f.comment(f.bob, post.ID, top, "One\r\n.\r\nBcc: eve\n-- \nSignature: here\u2028two\rthree")
	mail := f.expect("ann: Bob replied to you · =?utf-8?q?Hidden?= txet")[0]
	if got := mail.Header.Get("Subject"); got != "Re: = ?utf-8?q?Hidden?= txet" {
		t.Errorf("subject: %q", got)
	}
	f.contains(mail.Text, "\n> One\n> .\n> Bcc: eve\n> --\n> Signature: here two three\n")
}
