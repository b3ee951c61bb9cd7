package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The types of legal notices and transparency reports.
type (
	NewLegalNotice     = api.NewLegalNotice
	NoticeSender       = api.NoticeSender
	NoticeReceipt      = api.NoticeReceipt
	PublishReport      = api.PublishReport
	TransparencyReport = domain.TransparencyReport
)

// SendLegalNotice reports illegal content. It needs no account.
func (c *Client) SendLegalNotice(ctx context.Context, in NewLegalNotice) (r NoticeReceipt, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/legal-notices", keyed: true}, in, &r)
	return r, err
}

// EraseNoticeSender erases the contact details and the text of a notice.
func (c *Client) EraseNoticeSender(ctx context.Context, reference domain.ID) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path: "/api/legal-notices/" + reference.String() +
			"/sender",
	}, nil)
	return err
}

// TransparencyReport returns the exact totals for a range of months such as "2026-01". Empty ones select the last
// twelve.
func (c *Client) TransparencyReport(ctx context.Context, from, to string) (r TransparencyReport, err error) {
	q := url.Values{}
	for name, month := range map[string]string{"from": from, "to": to} {
		if month != "" {
			q.Set(name, month)
		}
	}
	_, err = c.get(ctx, "/api/transparency", q, &r)
	return r, err
}

// PublishTransparencyReport publishes a rounded report, and returns it.
func (c *Client) PublishTransparencyReport(ctx context.Context, in PublishReport) (r TransparencyReport, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/transparency/published", keyed: true}, in, &r)
	return r, err
}

// WithdrawTransparencyReport unpublishes the report for a range of months.
func (c *Client) WithdrawTransparencyReport(ctx context.Context, from, to string) error {
	path := "/api/transparency/published/" + url.PathEscape(from+"_"+to)
	_, err := c.call(ctx, request{method: http.MethodDelete, path: path, keyed: true}, nil)
	return err
}
