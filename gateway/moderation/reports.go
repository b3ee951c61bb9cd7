package moderation

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A report is the body of a report: an item as in a check, and who reports it for what.
type report struct {
	item
	Reporter api.ExternalPerson `json:"reporter"`
	Reason   string             `json:"reason"`
	Policy   string             `json:"policy"`
	Notice   api.NoticeSender   `json:"notice"`

	sent    domain.JudgeText // the item, as far as the report describes it
	invalid error            // why sent cannot be stored
}

// readReport parses a report, and validates the fields that are wrong whether or not the item is stored.
func readReport(c *edge.Call) (*report, error) {
	in := new(report)
	err := c.LenientJSON(in)
	if err := CheckTextSize(c, err, attachedBytes([]item{in.item}), edge.TextLimit); err != nil {
		return nil, err
	}

	in.sent, in.invalid = readItem(c.Slug(), &in.item)
	return in, withoutContentFaults(in.invalid)
}

// withoutContentFaults removes the faults that matter only if a report has to store its item. The report of a stored
// item needs no text, and must not fail because its text is too long. The IDs are validated with the reporter's.
func withoutContentFaults(err error) error {
	e, ok := errors.AsType[*domain.Error](err)
	if !ok {
		return err
	}

	content := []string{"id", "author.id", "author.name", "title", "text", "language", "link", "parent.id", "parent.text"}
	return domain.Fields(slices.DeleteFunc(slices.Clone(e.Fields), func(f domain.FieldError) bool {
		return slices.Contains(content, f.Field)
	})).Err()
}

// ReportItem opens a ticket for a report of external content, or adds the report to the item's open ticket. The
// ticket of a report about removed content is already closed.
func (g *Handlers) ReportItem(c *edge.Call) error {
	in, err := readReport(c)
	if err != nil {
		return err
	}
	if in.Notice != (api.NoticeSender{}) {
		return g.passNotice(c, in)
	}
	cmd, err := reportOf(c, in)
	if err != nil {
		return err
	}
	item, err := g.reportedItem(c, in)
	if err != nil {
		return domain.Wrap("moderation.ReportItem", err)
	}
	d := item.Current()
	cmd.ID, cmd.Outside = c.NewID(d.Author.Slot(), cmd.Meta), item.Text.Brief()
	cmd.Subject = d.Subject
	cmd.Rev = d.Rev
	cmd.Author = d.Author
	cmd.Reported = g.suppliedVersion(in, &item)
	cmd.Context = in.sent.Context
	cmd.Report.Unpublished = d.Status != domain.Approved
	opened, err := g.Services.Tickets.OpenTicket(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("moderation.ReportItem", err)
	}
	return sendTicket(c, &opened, domain.ID{})
}

// passNotice files a legal notice that the caller has received. The caller answers the sender.
func (g *Handlers) passNotice(c *edge.Call, in *report) error {
	var f domain.Fields
	domain.ValidateExternalID(&f, "id", in.ID)
	domain.ValidateExternalID(&f, "author.id", in.Author.ID)
	notices := []domain.LegalNotice{edge.NoticeOf(&f, in.Notice, in.Reason, "notice.", "reason")}
	notices[0].External = true
	meta, err := c.Meta()
	if err = cmp.Or(f.Err(), err); err == nil {
		err = c.ChargeSpace(1)
	}
	if err != nil {
		return err
	}
	item, err := g.reportedItem(c, in)
	if err != nil {
		return domain.Wrap("moderation.passNotice", err)
	}
	d := item.Current()
	filed, err := c.FileNotices(meta, notices, []domain.NoticeTarget{{
		Found:    true,
		Item:     domain.KindText,
		Subject:  d.Subject,
		Rev:      d.Rev,
		Author:   d.Author,
		Space:    c.Slug(),
		Outside:  item.Text.Brief(),
		Reported: g.suppliedVersion(in, &item),
		Context:  in.sent.Context,
	}})
	if err != nil {
		return err
	}
	return sendTicket(c, &filed, notices[0].Reference)
}

// reportOf validates a report, and returns its command without the item.
func reportOf(c *edge.Call, in *report) (cmd domain.OpenTicket, err error) {
	var f domain.Fields
	domain.ValidateExternalID(&f, "id", in.ID)
	domain.ValidateExternalID(&f, "author.id", in.Author.ID)
	domain.ValidateExternalID(&f, "reporter.id", in.Reporter.ID)
	if len([]rune(in.Reporter.Name)) > domain.MaxSpaceName {
		f.Say(domain.CodeTooLong, "reporter.name", "The name must be at most %d characters.", domain.MaxSpaceName)
	}
	reporter := domain.OutsideText{Space: c.Slug(), Writer: in.Reporter.ID}
	cmd = domain.OpenTicket{
		Kind:  domain.TicketReport,
		Item:  domain.KindText,
		Space: c.Slug(),
		Text:  in.Reason,
		By: domain.Principal{
			ID:   reporter.Author().ID,
			Name: withoutControls(cmp.Or(in.Reporter.Name, in.Reporter.ID)),
		},
	}
	cmd.Policy, err = c.Cite(cmd.Space, in.Policy, &cmd.Text)
	if err = cmp.Or(f.Err(), err, domain.CheckTicketText("reason", cmd.Text)); err == nil {
		cmd.Meta, err = c.Meta()
	}
	if err == nil {
		err = c.ChargeSpace(1)
	}
	return cmd, err
}

func errContentGone() error {
	return domain.Errorf(domain.NotFound, "This item was deleted, or its retention period is over.")
}

// AppealItem appeals against the rejection of external content, on its author's behalf.
func (g *Handlers) AppealItem(c *edge.Call) error {
	var in api.ExternalAppeal
	if err := c.LenientJSON(&in); err != nil {
		return err
	}
	var f domain.Fields
	domain.ValidateExternalID(&f, "id", in.ID)
	domain.ValidateExternalID(&f, "author.id", in.Author.ID)
	if err := f.Err(); err != nil {
		return err
	}
	ids := domain.OutsideText{Space: c.Slug(), Writer: in.Author.ID, Key: in.ID}
	item, err := g.Services.External.ExternalItem(c.Context(), ids, nil)
	switch {
	case err != nil:
		return domain.Wrap("moderation.AppealItem", err)
	case !item.Text.HasContent():
		return errContentGone()
	case item.Current().Status != domain.Rejected:
		return domain.Errorf(domain.Conflict, "Only a rejected item can be appealed.")
	}
	opened, err := g.appeal(c, &domain.KeptText{Text: item.Text, Decision: *item.Current()}, "reason", in.Reason)
	if err != nil {
		return err
	}
	return sendTicket(c, &opened, domain.ID{})
}

func sendTicket(c *edge.Call, opened *domain.TicketChange, notice domain.ID) error {
	c.SetPosition(opened.Position)
	c.SetLocation("/api/tickets/", opened.Ticket.ID)
	out := externalTicket(&domain.TicketCase{Ticket: opened.Ticket}, domain.ID{})
	out.Reference = notice
	return c.Reply(http.StatusCreated, out)
}
