package review_test

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

// A noticeSender has sent a legal notice, and follows it on the page that the receipt links to.
type noticeSender struct {
	site *testserver.Site
	client.NoticeReceipt
}

// sendNotice sends a notice from "NAME Sender" at senders.example. Its explanation ends with "says NAME".
func sendNotice(s *testserver.Site, name string, urls ...string) noticeSender {
	receipt := must(s.Client("", "").SendLegalNotice(s.Ctx, client.NewLegalNotice{
		URLs:        urls,
		Name:        name + " Sender",
		Email:       strings.ToLower(name) + "@senders.example",
		Explanation: "It breaks the law, says " + name,
		GoodFaith:   true,
	}))
	s.WaitIdle()
	return noticeSender{s, receipt}
}

func (n noticeSender) path() string { return must(url.Parse(n.URL)).Path }

// wantPage checks that the sender's page has some texts.
func (n noticeSender) wantPage(texts ...string) {
	s := n.site
	s.T.Helper()
	s.WaitIdle()
	s.Get("", n.path()).Want(200, texts...)
}

// submit sends a form of the sender's page as a browser would, and returns the status.
func (n noticeSender) submit(query string, fields ...string) int {
	s := n.site
	page := s.Get("", n.path()+query)
	_, form := page.Form(n.path())
	for pair := range slices.Chunk(fields, 2) {
		form.Set(pair[0], pair[1])
	}

	cookie, _, _ := strings.Cut(page.Header.Get("Set-Cookie"), ";")
	return s.Do("", "POST", n.path(), form.Encode(), "Cookie", cookie, "Origin", s.URL).Status
}

func postURL(s *testserver.Site, p client.Post) string { return s.URL + "/posts/" + p.ID.String() }

// transparencyTotals returns the nonzero rows of a section of the transparency report.
func transparencyTotals(s *testserver.Site, section string) map[string]uint64 {
	s.WaitIdle()
	rows := must(s.Operator.TransparencyReport(s.Ctx, "", "")).Totals[section]
	for name, n := range rows {
		if n == 0 {
			delete(rows, name)
		}
	}
	return rows
}

// nextToSender skips the emails to members.
func nextToSender(s *testserver.Site) (m mailtest.Mail) {
	for !strings.HasSuffix(m.To, "@senders.example") {
		m = s.SMTP.Next()
	}
	return m
}

var noticeField = regexp.MustCompile(`name="notice" value="(\w+)"`)

func submitNoticeForm(s *testserver.Site, p testserver.Member, t client.Ticket, form string) {
	s.T.Helper()
	page := s.Get(p.Token(), reviewPathOf(t)).Want(200).Body
	id := noticeField.FindStringSubmatch(page)[1]
	s.Do(p.Token(), "POST", reviewPathOf(t)+"/notice", "notice="+id+"&"+form).WantRedirect()
}
