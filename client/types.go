package client

import "ticketing/api"

// The JSON types of the API. They are defined and documented in package api, which the server also uses.
type (
	Meta          = api.Meta
	List[T any]   = api.List[T]
	Post          = api.Post
	Comment       = api.Comment
	Thread        = api.Thread
	Hit           = api.Hit
	Notice        = api.Notice
	Notices       = api.Notices
	Event         = api.Event
	Row           = api.Row
	RowResult     = api.RowResult
	RowTags       = api.RowTags
	User          = api.User
	Session       = api.Session
	Person        = api.Person
	PasswordLink  = api.PasswordLink
	Ticket        = api.Ticket
	Case          = api.Case
	Entry         = api.Entry
	History       = api.History
	Decided       = api.Decided
	Queue         = api.Queue
	Rule          = api.Rule
	Candidate     = api.Candidate
	RuleChange    = api.RuleChange
	Promotion     = api.Promotion
	Signer        = api.Signer
	VersionChange = api.VersionChange
	RuleStats     = api.RuleStats
	AgreementRow  = api.AgreementRow
	Trial         = api.Trial
	Tried         = api.Tried

	RuleList        = api.RuleList
	RuleListChange  = api.RuleListChange
	RuleListChanged = api.RuleListChanged
	ListNote        = api.ListNote

	Backtest         = api.Backtest
	BacktestReport   = api.BacktestReport
	BacktestRow      = api.BacktestRow
	BacktestProgress = api.BacktestProgress
	Confusion        = api.Confusion
	NewBacktest      = api.NewBacktest
	Label            = api.Label

	Webhook       = api.Webhook
	NewWebhook    = api.NewWebhook
	WebhookEntry  = api.WebhookEntry
	WebhookReplay = api.WebhookReplay
	CloudEvent    = api.CloudEvent
	EventData     = api.EventData
)
