package web

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// wordsOf are the sentences that Go puts together, for everything that they can be about. {1} stands for names.
func wordsOf() (all []string) {
	all = slices.Concat(wordsOfTickets(), wordsOfTimelines(), wordsOfNotices())
	for _, s := range []domain.Status{domain.Pending, domain.Approved, domain.Held, domain.Rejected} {
		all = append(all, statusWord(s))
	}
	all = append(all, domain.Approved.String(), domain.Held.String(), domain.Rejected.String()) // decisions
	all = append(all, domain.StrikeSanctionReason, "Account standing", "Moderation policies", "Policy history")
	all = append(all, "Spot checks", "There is nothing to correct for this sample.",
		"A spot check found that this content should be removed.",
		"A spot check found that this content should be published. Keeping it publishes it.")
	for _, policy := range new(domain.Site).Policies(domain.FirstSpace).Policies {
		all = append(all, policy.Name, policy.Description)
	}
	for kind := domain.SanctionWarn; kind <= domain.SanctionBan; kind++ {
		all = append(all, SanctionLabel(kind), sanctionNotice(&domain.Sanction{Kind: kind}))
	}
	for i := range 12 { // all months, and all days of the week
		all = append(all, time.Date(2026, time.Month(i+1), i+1, 0, 0, 0, 0, time.UTC).Format("Jan"),
			time.Date(2026, 1, i+1, 0, 0, 0, 0, time.UTC).Format("Mon"))
	}
	for _, unit := range []string{"minute", "hour", "day"} {
		all = append(all, Count(1, unit, ""), "{1} "+unit+"s")
	}
	for name, text := range notices {
		if !slices.Contains(operatorsNotices, name) {
			all = append(all, text)
		}
	}
	all = append(all, "Unknown client", " on ")
	for i := range all {
		all[i] = strings.NewReplacer("\u2068", "", "\u2069", "").Replace(all[i]) // around names
	}
	return slices.DeleteFunc(all, func(s string) bool { return s == "" })
}

// operatorsNotices are those that only pages in English show.
var operatorsNotices = []string{
	"activated", "app-ended", "canaried", "draining", "given-up", "hook-again", "hook-arrived", "hook-deleted",
	"hook-made", "hook-off", "hook-on", "hook-tested", "key-ended", "leaving", "list-created", "list-saved", "promoted",
	"previous-ended", "resumed", "retired", "rolled-back", "shadowed", "space-made", "uncanaried", "undrained",
	"unshadowed", "uploaded", "uploaded-as", "watching",
}

func wordsOfTickets() (all []string) {
	outcomes := []string{domain.OutcomeApprove, domain.OutcomeReject, domain.OutcomeAnswered,
		domain.OutcomeSuperseded, domain.OutcomeWithdrawn, domain.OutcomeExpired}
	for _, kind := range domain.TicketKinds {
		all = append(all, kindWord(kind.String()))
		for _, item := range []domain.ItemKind{domain.KindPost, domain.KindComment, domain.KindText} {
			t := domain.Ticket{Kind: kind, Item: item, Rule: "{1}"}
			all = append(all, TicketTitle(&t), goneText(t))
			all = append(all, TicketTitle(&domain.Ticket{Kind: kind, Item: item, Rule: "{1}", Automatic: true}))
			t.Opener = domain.ID{1}
			all = append(all, TicketTitle(&t))
			t.State = domain.TicketClosed
			for _, t.Outcome = range outcomes {
				v := verdictOf(kind, item, t.Outcome)
				all = append(all, v.button, v.notice, TicketResult(t))
				if v.badge != t.Outcome { // else it cannot end like that
					all = append(all, v.badge)
				}
				if v.done != "" {
					all = append(all, "{1} "+v.done)
				}
			}
		}
	}
	for _, outcome := range []string{domain.OutcomeApprove, domain.OutcomeReject} {
		all = append(all, decidedNotice(outcome, 1), strings.Replace(decidedNotice(outcome, 2), "2", "{1}", 1))
		for _, item := range []domain.ItemKind{domain.KindBio, domain.KindSignUp} {
			held := domain.Ticket{Kind: domain.TicketHeld, Item: item}
			v := verdictOf(held.Kind, held.Item, outcome)
			all = append(all, TicketTitle(&held), v.button, v.notice, "{1} "+v.done)
		}
	}
	all = append(all, decidedNotice(RejectedEdit, 1))
	all = append(all, TicketTitle(&domain.Ticket{Kind: domain.TicketReport, Notices: 1}))
	all = append(all, TicketTitle(&domain.Ticket{Kind: domain.TicketHeld, Raid: &domain.Raid{}}))
	all = append(all, TicketTitle(&domain.Ticket{Ranked: domain.TicketRank{Cause: domain.CauseCrisis}}))
	return append(all, TicketTitle(&domain.Ticket{Kind: domain.TicketReport}))
}

func wordsOfTimelines() (all []string) {
	for kind := domain.EntryOpened; kind.String() != ""; kind++ {
		if kind == domain.EntryDecided {
			continue // by its outcome
		}
		for _, staff := range []bool{false, true} {
			by := domain.Author{ID: domain.ID{1}, Name: "{1}"}
			all = append(all, entryWord(domain.TicketEntry{Kind: kind, By: by, Staff: staff}))
		}
	}
	for _, act := range []string{domain.ActSuspended, domain.ActRestored, domain.ActDisabled,
		domain.ActEnabled, domain.ActRoles, domain.ActNamed, domain.ActHandover, domain.ActSignedOut,
		domain.ActFactorsReset, domain.ActPicture, domain.ActBio} {
		until := time.Unix(0, 0)
		did := actWord(domain.AccountEntry{Act: act, Text: "{1}", Until: until})
		all = append(all, strings.Replace(did, WhenText(until), "{1}", 1))
	}
	return append(all, actWord(domain.AccountEntry{Act: domain.ActSuspended}))
}

func wordsOfNotices() (all []string) {
	for _, item := range []domain.ItemKind{domain.KindPost, domain.KindComment, domain.KindBio, domain.KindSignUp} {
		all = append(all, NoticeText(domain.Notice{Kind: domain.NoticeReview, Ticket: &domain.Ticket{Item: item}}))
	}
	for _, likes := range []int{1, 2, 3} {
		like := domain.Notice{Kind: domain.NoticeLike, Liker: domain.Author{Name: "{1}"}, Likes: likes}
		all = append(all, strings.Replace(NoticeText(like), "2", "{2}", 1))
		like.Comment = &domain.Comment{}
		all = append(all, strings.Replace(NoticeText(like), "2", "{2}", 1))
	}
	all = append(all, NoticeText(domain.Notice{Kind: domain.NoticeMessage}),
		NoticeText(domain.Notice{Kind: domain.NoticeMessage, Comment: &domain.Comment{}}))
	waiting := domain.Content{Status: domain.Held, Reason: "Wait.", StoredCode: domain.ReasonPremoderation}
	all = append(all, NoticeText(domain.Notice{Kind: domain.NoticeHeld, Post: &domain.Post{Content: waiting}}),
		NoticeText(domain.Notice{Kind: domain.NoticeHeld, Comment: &domain.Comment{Content: waiting}}))
	for kind := domain.NoticeHeld; kind <= domain.NoticeEdited; kind++ {
		for _, removed := range []bool{false, true} {
			c, by := domain.Content{Removed: removed}, domain.Author{Name: "{1}"}
			about := domain.Ticket{Kind: domain.TicketSupport, State: domain.TicketClosed}
			n := domain.Notice{Kind: kind, Post: &domain.Post{Content: c, Author: by}, Ticket: &about}
			all = append(all, NoticeText(n))
			n.Post, n.Comment = nil, &domain.Comment{Content: c, Author: by}
			all = append(all, NoticeText(n))
		}
	}
	return all
}
